zablab: 3
ensemble: { servers: [ 3 ], spare: [ 4, 5 ], variants: [ commit-with-old-quorum ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 3, 5 ] }
  - { at: 1s, reconfig: { add: [ 5 ], through: 3, by: 2 } }
until: 1.5s
