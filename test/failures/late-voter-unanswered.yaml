zablab: 3
bugs: fixed
ensemble: { servers: 2, tickTime: 200, maxNotificationInterval: 400,
  spare: [ 3, 4 ], variants: [ late-voter-unanswered ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 4 ] }
  - { at: 900ms, reconfig: { add: [ 3, 4 ], through: 2, by: 2 } }
  - { at: 910ms, kill: [ 1, 2 ] }
  - { at: 1s, settle: [ 1, 2, 4 ] }
decisions: [ "2→1 NOTIFICATION #3: 2ms", "2→4 connected election #3: 2ms",
  "2→1 NOTIFICATION #6: 2ms" ]
until: 31s
