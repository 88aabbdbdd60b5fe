zablab: 1
name: zookeeper-1549
ensemble: { servers: 3, tickTime: 100, initLimit: 5, variants: [ ZOOKEEPER-1549 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
handOver: 5ms
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [ [ 3 ], [ 1, 2 ] ], for: 1s }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 1.8s, restart: 2 }
  - { at: 2.1s, partition: [ [ 3 ], [ 1, 2 ] ], for: 1s }
until: 3.5s
breaks:
  - history consistency
