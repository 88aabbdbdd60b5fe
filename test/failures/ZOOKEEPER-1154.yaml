zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-1154 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, partition: [ [ 1, 2 ], [ 3 ] ], for: 10s }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
until: 13s
