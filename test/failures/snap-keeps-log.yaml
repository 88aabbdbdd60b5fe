zablab: 3
bugs: fixed
ensemble: { servers: 4, observers: [ 4 ], tickTime: 500,
  variants: [ snap-keeps-log ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: "1", session: kept } }
  - { at: 2s, kill: 4 }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4 ] ] }
  - { at: 2s, write: { through: 3, path: /ghost, value: "1", session: kept } }
  - { at: 6s, restart: 2 }
  - { at: 8s, heal: all }
  - { at: 10s, write: { through: 2, path: /b, value: "1", client: 2 } }
  - { at: 11s, kill: 2 }
  - { at: 12s, start: 4 }
until: 14s
