zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ epoch-not-in-zxid ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, cut: [ 3, 2 ] }
  - { at: 12s, cut: [ 1, 3 ] }
  - { at: 12s, write: { through: 3, path: /x, value: "1" } }
  - { at: 12s, write: { through: 2, path: /x, value: "1" } }
until: 23s
