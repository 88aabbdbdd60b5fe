zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 6s, write: { path: /x, value: 1, through: 3, session: kept } }  # added
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4 ] }
  - { then: 0s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { after: stateChanged by 4 with to FOLLOWING, powerOff: [ 1, 2 ], for: 10s }  # added
  - { at: 12s, write: { path: /added2-3, value: 1, through: 3, session: kept } }  # added
until: 97s
