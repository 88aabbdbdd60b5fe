zablab: 1
ensemble: { servers: 3, groups: [ [ 1, 2, 3 ] ],
  weights: { "1": 1, "2": 1, "3": 0 }, variants: [ ZOOKEEPER-2959 ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [ 1, 2 ], for: 10s }
until: 382s
