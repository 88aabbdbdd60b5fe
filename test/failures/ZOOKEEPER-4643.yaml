zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [ ZOOKEEPER-4643 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 5ms }
steps:
  - { at: 0s, start: all }
  - { at: 400ms, write: { through: 3, path: /x, value: "1" } }
  - { at: 1s, partition: [ [ 2, 1 ], [ 3 ] ] }
  - { at: 2.4s, write: { through: 2, path: /x, value: "2" } }
  - { at: 3s, partition: [ [ 1, 3 ], [ 2 ] ] }
  - { at: 4.18s, powerOff: 3, for: 1ms }
  - { at: 5s, partition: [ [ 3, 2 ], [ 1 ] ] }
until: 5.5s
