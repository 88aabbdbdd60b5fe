zablab: 3
bugs: fixed
ensemble: { servers: 4, observers: [ 4 ], tickTime: 500,
  variants: [ ZOOKEEPER-2099 ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: "1" } }
  - { at: 2s, kill: 4 }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4 ] ] }
  - { at: 6s, restart: 2 }
  - { at: 8s, write: { through: 1, path: /b, value: "1" } }
  - { at: 9s, restart: 2 }
  - { at: 11s, heal: all }
  - { at: 13s, write: { through: 2, path: /c, value: "1" } }
  - { at: 14s, kill: 2 }
  - { at: 16s, start: 4 }
until: 18s
