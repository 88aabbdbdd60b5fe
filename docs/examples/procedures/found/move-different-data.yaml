zablab: 3
ensemble: { servers: 3, spare: [ 4, 5, 6 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 6s, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 10s, start: [ 4, 5, 6 ] }
  - { at: 12s, powerOff: [ 1, 2 ], for: 10s }  # added
  - { at: 14s, write: { path: /added2-3, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { members: [ 4, 5, 6 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 1, 2, 3 ] }
until: 35s
