zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-4394 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
steps:
  - { at: 0s, start: all }
  - { at: 0s, cut: [ 1, 3 ], for: 2s }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
until: 2.5s
