zablab: 1
name: zookeeper-4685
ensemble: { servers: 2, release: 3.8.0 }
network: { latency: 1ms }
disk: { sync: 1ms }
handOver: 5ms
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
  - { at: 1.05s, reset: [ 2, 1 ] }
until: 3s
breaks:
  - no bad state
