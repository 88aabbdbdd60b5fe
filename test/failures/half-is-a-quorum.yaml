zablab: 3
bugs: fixed
ensemble: { servers: 4, variants: [ half-is-a-quorum ], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, partition: [ [ 1, 2 ], [ 3, 4 ] ] }
  - { at: 0s, start: all }
until: 3s
