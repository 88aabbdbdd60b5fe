zablab: 3
bugs: fixed
ensemble: { servers: [ 3, 4, 5 ], observers: [ 5 ], tickTime: 200,
  spare: [ 6, 7 ], variants: [ observer-acks-without-log ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 3, 4, 5, 6 ] }
  - { at: 500ms, reconfig: { members: [ 3, 5, 6 ], through: 4, by: 2 } }
  - { at: 500ms, cut: [ 4, 6 ] }
  - { at: 1s, restart: 4 }
  - { after: handedOver by 4, wait: 100ms, kill: 3 }
until: 5s
