zablab: 1
name: activated-before-commit
ensemble: { servers: [ 2, 4, 5 ], spare: [ 6 ], variants: [ activated-before-commit ] }
network: { latency: 1ms }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 2, 4, 5, 6 ] }
  - { at: 0s, pause: 2, for: 1s }
  - { at: 1s, reconfig: { add: [ 6 ], through: 5, by: 3 } }
  - { at: 1s, powerOff: 6 }
until: 1.5s
breaks:
  - configurations form a chain
