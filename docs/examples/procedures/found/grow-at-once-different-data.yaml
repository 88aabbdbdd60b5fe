zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 6s, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 8s, bridge: 4, for: 25s }  # added
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 12s, write: { path: /added2-3, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
until: 25s
