zablab: 2
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
until: 2s
