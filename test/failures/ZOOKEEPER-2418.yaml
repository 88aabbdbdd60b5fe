zablab: 3
ensemble: { servers: 3, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 100us
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 14s, partition: [ [ 1 ], [ 2, 3 ] ] }
  - { after: connectFailed by 3, restart: 2 }
  - { after: learnerReady by 3, kill: 2 }
  - { at: 34s, write: { through: 3, path: /x, value: "1" } }
  - { at: 32s, heal: all }
until: 35s
