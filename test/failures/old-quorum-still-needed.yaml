zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 4 ], variants: [ old-quorum-still-needed ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 3, 4 ] }
  - { at: 1s, write: { path: /a, value: 1, through: 3, client: 2, session: kept } }
  - { at: 2s, reconfig: { members: [ 3, 4 ], through: 3 } }
  - { after: appended by 2 with zxid 1.4, write: { path: /a, value: 2, through: 3, client: 2, session: kept } }
  - { after: ackSent by 2 with zxid 1.4, kill: 2 }
until: 800s
