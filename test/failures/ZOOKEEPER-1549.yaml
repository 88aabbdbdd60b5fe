zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ ZOOKEEPER-1549 ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: "1", session: kept } }
  - { at: 2s, hold: [ 3, 1 ], message: { type: proposal }, as: one }
  - { at: 2s, hold: [ 3, 2 ], message: { type: proposal }, as: two }
  - { at: 2s, write: { through: 3, path: /ghost, value: "1", session: kept } }
  - { at: 2.5s, hold: [ 1, 3 ], message: { type: followerInfo }, as: three }
  - { at: 2.5s, hold: [ 2, 3 ], message: { type: followerInfo }, as: four }
  - { at: 3s, restart: [ 1, 2, 3 ] }
  - { at: 5s, kill: 3 }
  - { at: 5s, restart: [ 1, 2 ] }
  - { at: 7s, start: 3 }
until: 9s
