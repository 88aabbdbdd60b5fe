zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "736624"
steps:
  - { at: 0s, start: all }
  - { at: 6s, write: { path: /x, value: 1, through: 3, session: kept } }  # added
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
  - { at: 20s, bridge: 4, for: 15s }  # added
  - { at: 22s, write: { through: 3, path: /added2-3, value: 1 } }  # added
  - { at: 34s, write: { through: 2, path: /added3-2, value: 1 } }  # added
  - { at: 48s, write: { through: 2, path: /added4-2, value: 1 } }  # added
  - { after: logSynced by 3 with zxid 2.6, powerOff: [ 1, 2, 3, 4 ], for: 10s }  # added
until: 65s
