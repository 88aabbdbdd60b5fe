zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, maxNotificationInterval: 400,
  spare: [ 4 ], variants: [ joiner-ahead-blocks ] }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [ 4 ], remove: [ 1 ], through: 3, by: 2 } }
  - { at: 1s, start: 4 }
  - { at: 2s, reconfig: { members: [ 2, 3, group.1=2:3, weight.2=3, weight.3=1 ], through: 3, by: 1 } }
  - { at: 2s, cut: [ 2, 3 ], for: 1s }
  - { at: 2s, kill: 1 }
  - { at: 4s, reconfig: { members: [ 1, 2, 3, 4 ], through: 3, by: 1 } }
  - { after: proposed by 3 with epoch 3, restart: 3 }
until: 34s
