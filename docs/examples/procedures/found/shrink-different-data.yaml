zablab: 3
ensemble: { servers: 5, fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 8s, write: { path: /step29, value: 0, client: 3, session: kept } }  # added
  - { at: 8s, pause: 4, for: 65s }  # added
  - { at: 10s, write: { through: 2, path: /x, value: "1" } }  # added
  - { at: 12s, pause: 5, for: 15s }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { remove: [ 4, 5 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 4, 5 ] }
  - { at: 40s, write: { through: 5, path: /x, value: 0 } }  # added
  - { at: 50s, pause: 1, for: 60s }  # added
  - { at: 60s, pause: 2, for: 35s }  # added
until: 125s
