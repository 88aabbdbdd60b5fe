# The name of a snapshot is ahead of its contents.
zablab: 3
ensemble: { servers: 5, observers: [ 5 ], snapCount: 2, counterMax: 2,
  variants: [ ZOOKEEPER-2355 ] }
network: { partitions: stall, latency: 500us..2ms }
disk: { save: 1ms..30ms, sync: 100us..5ms }
handOver: 1us..5ms
seed: "8"
steps:
  - { at: 0s, start: all }
  - { every: 1.5s, times: 44, write: { through: 4, path: /x, value: "1" } }
  - { at: 10s, cut: [ 1, 3 ] }
  - { at: 100s, restart: 5 }
until: 105s
