zablab: 3
ensemble: { servers: 3, tickTime: 500, release: 3.5.9, clientExpiry: false }
network: { partitions: stall }
disk: { sync: 5ms }
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 2s, write: { path: /x, value: '1', through: 3 } }
  - { at: 4s, start: 1 }
  - { after: learnerReady by 1, wait: 5ms, powerOff: 1, unsynced: lost }
  - { at: 6s, partition: [[1], [2, 3]] }
  - { at: 7s, start: 1 }
expect:
  - { zxid: { 1: '1.3' } }
until: 10s
