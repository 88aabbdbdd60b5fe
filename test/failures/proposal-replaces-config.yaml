zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 4, 5 ],
  variants: [ proposal-replaces-config ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 3 ] }
  - { at: 500ms, start: [ 4, 5 ] }
  - { at: 1.5s, create: { path: /a, through: 3 } }
  - { at: 2s, hold: [ 3, 1 ], message: { type: proposal }, as: one }
  - { at: 2s, hold: [ 4, 3 ], message: { type: ack }, as: four }
  - { at: 2s, hold: [ 5, 3 ], message: { type: ack }, as: five }
  - { at: 2.3s, reconfig: { members: [ 3, 4, 5 ], through: 3 } }
  - { at: 2.5s, hold: [ 2, 3 ], message: { type: followerInfo }, as: two }
  - { at: 2.6s, reset: [ 2, 3 ] }
  - { at: 3.2s, letGo: four }
  - { at: 3.2s, letGo: five }
  - { at: 3.5s, hold: [ 2, 3 ], message: { type: ack }, as: history }
  - { at: 3.6s, letGo: two }
  - { at: 4s, partition: [ [ 1, 2, 3 ], [ 4, 5 ] ] }
  - { at: 4.2s, reconfig: { members: [ 1, 2, 3 ], through: 3 } }
  - { at: 4.5s, kill: [ 1, 3 ] }
  - { at: 5s, restart: [ 4, 5 ] }
  - { at: 7s, write: { path: /x, value: "1", through: 5, client: 2 } }
  - { at: 8s, start: 1 }
until: 10s
