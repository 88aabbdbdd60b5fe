zablab: 3
bugs: fixed
ensemble: { servers: [ 2 ], spare: [ 4, 5 ], variants: [ ZOOKEEPER-1699 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 5 ] }
  - { at: 1s, reconfig: { add: [ 4, 5 ], through: 2, by: 1 } }
  - { at: 1.01s, kill: 5 }
until: 372s
