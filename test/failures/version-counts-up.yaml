zablab: 3
ensemble: { servers: 2, spare: [ 3, 4, 5 ], variants: [ version-counts-up ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [ server.1=localhost:4008:3888;2181 ], through: 2, by: 1 } }
  - { at: 1s, failDisk: 2, operations: [ write ], failures: 1 }
  - { at: 2s, start: [ 2, 4 ] }
  - { at: 3s, reconfig: { members: [ 2, 3, 4 ], observers: [ 1 ], through: 1, by: 2 } }
until: 3.5s
