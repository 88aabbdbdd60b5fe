zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 4 ], variants: [ ZOOKEEPER-2172 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, slowDisk: 4, latency: 100ms }
  - { at: 1s, start: 4 }
  - { after: syncDecided by 3 with learner 4, reconfig: { add: [ 4 ], through: 3 } }
until: 4s
