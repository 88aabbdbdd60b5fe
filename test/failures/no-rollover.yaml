zablab: 3
bugs: fixed
ensemble: { servers: 3, counterMax: 2, variants: [ no-rollover ], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1", count: 3 } }
until: 3s
