zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 4 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 5 ] } }
  - { then: 0s, waitFor: reconfig }
  - { at: 60s, partition: [ [ 1, 3, 5 ], [ 2, 4 ] ], for: 35s }  # added
  - { at: 70s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 80s, powerOff: [ 3, 5 ], for: 55s }  # added
  - { at: 140s, write: { path: /step14, value: 1, through: 1, client: 2, session: kept } }  # added
  - { at: 150s, cut: [ 1, 2 ], for: 40s }  # added
  - { at: 152s, cut: [ 1, 4 ], for: 40s }  # added
  - { at: 154s, hold: [ 1, 3 ], for: 8s }  # added
  - { at: 156s, write: { path: /step18, value: 1, through: 1, client: 2, session: kept } }  # added
  - { at: 158s, hold: [ 1, 5 ], message: { type: upToDate }, for: 30s }  # added
  - { at: 160s, restart: 5 }  # added
until: 175s
