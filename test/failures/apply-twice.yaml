zablab: 1
ensemble: { servers: 2, variants: [ apply-twice ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, cut: [ 1, 2 ] }
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
  - { at: 12s, cut: [ 1, 2 ], for: 1ms }
until: 13s
