zablab: 3
ensemble: { servers: [ 4 ], spare: [ 5, 6, 7 ], variants: [ pending-not-stored ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 4, 6, 7 ] }
  - { at: 0s, reconfig: { add: [ 5, 7 ], through: 4, by: 2 } }
  - { at: 1s, reconfig: { add: [ 5, 6, 7 ], through: 4, by: 2 } }
  - { at: 1.01s, powerOff: 4, for: 1ms }
until: 1.5s
