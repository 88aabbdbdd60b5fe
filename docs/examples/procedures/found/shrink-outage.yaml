zablab: 3
ensemble: { servers: 5, fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "736624"
steps:
  - { at: 0s, start: all }
  - { at: 10s, write: { path: /x, value: 1, through: 5, session: kept } }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { remove: [ 4, 5 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 4, 5 ] }
  - { after: logSynced by 3 with zxid 1.4, restart: [ 1, 2, 3 ] }  # added
until: 30s
