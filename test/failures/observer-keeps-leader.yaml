zablab: 3
bugs: fixed
ensemble: { servers: 2, spare: [ 4, 5 ], variants: [ observer-keeps-leader ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 4, 5 ] }
  - { at: 1s, reconfig: { observers: [ 4 ], through: 2, by: 2 } }
  - { at: 2s, reconfig: { add: [ 4, 5 ], through: 2, by: 1 } }
  - { at: 2.01s, kill: 5 }
until: 373s
