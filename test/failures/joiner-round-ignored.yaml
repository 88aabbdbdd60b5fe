zablab: 3
bugs: fixed
ensemble: { servers: 1, tickTime: 200, maxNotificationInterval: 400,
  spare: [ 3, 4 ], variants: [ joiner-round-ignored ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: [ 1, 4 ] }
  - { at: 1s, reconfig: { add: [ 3, 4 ], through: 1, by: 1 } }
  - { at: 1.05s, restart: 1 }
until: 31s
