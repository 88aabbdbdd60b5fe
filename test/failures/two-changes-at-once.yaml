zablab: 3
ensemble: { servers: [ 2, 3 ], variants: [ two-changes-at-once ], clientExpiry: false }
network: { latency: 10ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { remove: [ 4 ], through: 3, by: 1 } }
  - { at: 1s, reconfig: { remove: [ 1 ], through: 3, by: 3 } }
until: 1.5s
