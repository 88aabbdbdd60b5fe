zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 4, 5 ], tickTime: 200,
  maxNotificationInterval: 400, variants: [ vote-for-removed-server ] }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: [ 2, 3, 4 ] }
  - { at: 500ms, kill: 3, for: 1s }
  - { at: 1s, start: 1 }
  - { at: 2s, reconfig: { members: [ 2, 4, 5 ], through: 2, by: 2 } }
  - { at: 2.07s, reconfig: { add: [ 3 ], remove: [ 2 ], through: 2, by: 2 } }
  - { after: 3rd proposed by 2, restart: [ 2, 3 ] }
until: 32s
