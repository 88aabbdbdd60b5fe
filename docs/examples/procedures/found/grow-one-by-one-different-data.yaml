zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "2"
steps:
  - { at: 0s, start: all }
  - { at: 6s, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }  # added
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 10s, bridge: 4, for: 30s }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 4 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 5 ] } }
  - { then: 0s, waitFor: reconfig }
  - { at: 20s, write: { path: /step11, value: 1, through: 3, client: 2, session: kept } }  # added
until: 25s
