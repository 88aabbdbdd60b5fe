zablab: 1
name: observers-count
ensemble: { servers: 4, observers: [ 4 ], tickTime: 200, maxNotificationInterval: 1000, variants: [ observers-count ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 100ms, partition: [ [ 3 ], [ 1, 2, 4 ] ], for: 5s }
  - { at: 3s, cut: [ 1, 2 ] }
  - { at: 6s, write: { through: 1, path: /x, value: "1" } }
until: 69s
breaks:
  - a write reaches everybody
