zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 4 ], variants: [ restart-forgets-pending ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 3, 4 ] }
  - { at: 1s, reconfig: { members: [ 3, 4 ], through: 3 } }
  - { after: ackSent by 2 with zxid 1.2, kill: 2 }
  - { at: 2s, write: { path: /x, value: "1", through: 3 } }
  - { at: 3s, partition: [ [ 1, 2 ], [ 3, 4 ] ] }
  - { at: 4s, start: 2 }
  - { at: 5s, restart: 2 }
  - { at: 5s, start: 1 }
until: 7s
