zablab: 3
ensemble: { servers: 5,
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ],
  clients: 4 }
seed: "736624"
steps:
  - { at: 0s, start: all }
  - { at: 4000.001ms, write: { path: /added0-5, value: 1, through: 5, client: 2, session: kept } }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { remove: [ 4, 5 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 4, 5 ] }
  - { at: 20017.433ms, restart: [ 1, 2, 3 ] }  # added
  - { at: 20017.434ms, write: { path: /added2-5, value: 1, through: 5, client: 2, session: kept } }  # added
until: 24.73s
