zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4 ] }
  - { then: 0s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { at: 106s, write: { path: /x, value: 1, through: 5, count: 2 } }  # added
  - { after: committed with zxid 3.2, cut: [ 5, 2 ], for: 20s }  # added
  - { after: committed with zxid 3.2, cut: [ 5, 3 ], for: 40s }  # added
  - { after: committed with zxid 3.2, hold: [ 5, 4 ], for: 9s }  # added
  - { at: 108s, hold: [ 5, 1 ], message: { type: upToDate }, for: 50s }  # added
  - { at: 110s, restart: 1 }  # added
  - { at: 118s, kill: [ 4, 5 ], for: 40s }  # added
until: 140s
