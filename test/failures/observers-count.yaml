zablab: 3
bugs: fixed
ensemble: { servers: 4, observers: [ 4 ], tickTime: 200,
  maxNotificationInterval: 1000, variants: [ observers-count ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 100ms, partition: [ [ 3 ], [ 1, 2, 4 ] ] }
  - { at: 3s, cut: [ 1, 2 ] }
  - { at: 6s, write: { through: 1, path: /x, value: "1" } }
  - { at: 5.1s, heal: all }
until: 69s
