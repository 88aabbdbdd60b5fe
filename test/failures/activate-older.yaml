zablab: 3
ensemble: { servers: [ 3, 5 ], tickTime: 200, spare: [ 7, 8 ], variants: [ activate-older ] }
network: { latency: 1ms }
disk: { sync: 5ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { members: [ 3, 5, 7 ], through: 5, by: 1 } }
  - { at: 1.03s, pause: 5, for: 1s }
until: 2.5s
