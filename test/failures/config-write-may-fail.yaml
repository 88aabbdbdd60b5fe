zablab: 3
bugs: fixed
ensemble: { servers: [ 1, 3 ], variants: [ config-write-may-fail ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [ server.1=localhost:4007:3888;2181 ], through: 3, by: 2 } }
  - { at: 1s, failDisk: 1, operations: [ write ] }
  - { at: 2s, restart: 1 }
until: 2.5s
