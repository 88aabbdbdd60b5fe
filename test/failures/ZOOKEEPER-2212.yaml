zablab: 3
bugs: fixed
ensemble: { servers: 4, observers: [ 4 ], spare: [ 5 ],
  variants: [ ZOOKEEPER-2212 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, hold: [ 3, 4 ], message: { type: inform }, for: 3s }
  - { at: 1s, reconfig: { add: [ 4 ], through: 3 } }
  - { at: 2s, restart: 1 }
until: 3s
