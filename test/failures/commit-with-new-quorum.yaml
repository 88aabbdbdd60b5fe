zablab: 3
ensemble: { servers: [ 1, 2, 3, 5 ], variants: [ commit-with-new-quorum ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { members: [ 3, 5 ], observers: [ 2 ], through: 5, by: 1 } }
decisions:
  - "queue 5 toLearner→2 #6: 5ms"
  - "queue 1 sync #2: 3ms"
until: 1.5s
