zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ], fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ], clients: 3, release: 3.10.0 }
steps:
  - { at: 0s, start: all }
  - { at: 10s, waitFor: all }
  - { then: 0s, start: 4, members: [ 1, 2, 3, 4 ] }
  - { then: 5s, waitFor: [ 4 ] }
  - { then: 0s, kill: 1 }
  - { then: 5s, restart: 1, members: [ 1, 2, 3, 4 ] }
  - { then: 5s, waitFor: [ 1, 4 ] }
  - { then: 0s, kill: 2 }
  - { then: 5s, restart: 2, members: [ 1, 2, 3, 4 ] }
  - { then: 5s, waitFor: [ 1, 2, 4 ] }
  - { then: 0s, kill: 3 }
  - { then: 5s, restart: 3, members: [ 1, 2, 3, 4 ] }
  - { then: 5s, waitFor: all }
  - { then: 0s, waitFor: all }
  - { then: 0s, start: 5, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 5 ] }
  - { then: 0s, kill: 1 }
  - { then: 5s, restart: 1, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 1, 5 ] }
  - { then: 0s, kill: 2 }
  - { then: 5s, restart: 2, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 1, 2, 5 ] }
  - { then: 0s, kill: 3 }
  - { then: 5s, restart: 3, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 1, 2, 3, 5 ] }
  - { then: 0s, kill: 4 }
  - { then: 5s, restart: 4, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: all }
  - { at: 4000.001ms, write: { path: /added0-3, value: 1, through: 3, client: 1, session: kept } }
  - { at: 4000.002ms, create: { path: /owned, by: 2, ephemeral: true } }
  - { at: 8000.001ms, write: { path: /added2-3, value: 1, through: 3, client: 1, session: kept } }
  - { at: 12000.001ms, write: { path: /added3-3, value: 1, through: 3, client: 1, session: kept } }
  - { at: 16000.001ms, write: { path: /added4-3, value: 1, through: 3, client: 1, session: kept } }
  - { at: 21000.001ms, write: { path: /added5-3, value: 1, through: 3, client: 1, session: kept } }
  - { at: 21003.475ms, restart: [ 2, 3 ] }
seed: "953387"
until: 29.627s
bugs: as-released
