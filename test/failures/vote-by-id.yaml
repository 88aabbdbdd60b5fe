zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ vote-by-id ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 1s, settle: [ 1, 3 ] }
until: 372s
