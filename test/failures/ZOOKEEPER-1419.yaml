zablab: 3
bugs: fixed
ensemble: { servers: 4, observers: [ 4 ], variants: [ ZOOKEEPER-1419 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4 ] ] }
  - { at: 12s, partition: [ [ 1, 2, 3 ], [ 4 ] ] }
  - { at: 12s, restart: [ 2, 3 ] }
until: 13s
