zablab: 3
bugs: fixed
ensemble: { servers: 3, observers: [ 3 ], variants: [ ZOOKEEPER-2355 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, cut: [ 1, 2 ], for: 10s }
until: 13s
