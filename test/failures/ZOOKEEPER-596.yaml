zablab: 3
bugs: fixed
ensemble: { servers: [ 2, 3 ], variants: [ ZOOKEEPER-596 ], clientExpiry: false }
network: { latency: 100us..10ms, partitions: stall }
disk: { sync: 100ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: "1", through: 2, count: 2 } }
  - { at: 1.5s, powerOff: 2, unsynced: torn, for: 1ms }
until: 3.5s
