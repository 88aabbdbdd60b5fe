# The leader of epoch 2 gives out a zxid that the leader of epoch 1 has used.
zablab: 3
ensemble: { servers: 3, variants: [ epoch-not-in-zxid ], clients: 4, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, cut: [ 3, 2 ] }
  - { at: 12s, cut: [ 1, 3 ] }
  - { at: 12s, write: { through: 3, path: /step4, value: "1", session: kept } }
  - { at: 12s, write: { through: 2, path: /step5, value: "1", session: kept } }
  - { at: 218.312ms, write: { path: /added1, value: 1, through: 3, client: 2, session: kept } }
  - { at: 12000.502ms, write: { path: /added2, value: 1, through: 3, client: 2, session: kept } }
  - { at: 22253.313ms, heal: [ 2, 3 ] }
  - { at: 22253.313ms, partition: [ [ 2, 3 ], [ 1 ] ] }
  - { at: 22253.314ms, heal: [ 1, 3 ] }
  - { at: 22253.314ms, partition: [ [ 1, 3 ], [ 2 ] ] }
  - { at: 22253.314ms, write: { path: /added4, value: 1, through: 1, client: 2, session: kept } }
  - { at: 22257.337ms, powerOff: [ 1, 2, 3 ], unsynced: lost }
  - { at: 22257.338ms, settle: [ 2, 3 ] }
until: 23.476s
