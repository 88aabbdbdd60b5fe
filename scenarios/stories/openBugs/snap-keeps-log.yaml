zablab: 1
ensemble: { servers: 4, observers: [ 4 ], tickTime: 200, variants: [ snap-keeps-log ] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, kill: 4, for: 7s }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4 ] ], for: 5s }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 4s, restart: 2 }
  - { at: 8s, write: { through: 2, path: /x, value: "1" } }
  - { at: 9s, kill: 2 }
network: { latency: 1ms }
disk: { sync: 1ms }
until: 9.5s
breaks:
  - history consistency
  - agreement
  - total order
  - prefix consistency
  - primary integrity
  - restart equals memory
name: snap-keeps-log
