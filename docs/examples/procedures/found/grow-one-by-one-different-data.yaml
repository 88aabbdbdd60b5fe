zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 10s, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 16s, bridge: 4, for: 20s }  # added
  - { at: 18s, write: { path: /added2-3, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 4 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 5 ] } }
  - { then: 0s, waitFor: reconfig }
until: 55s
