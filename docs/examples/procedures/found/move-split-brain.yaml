zablab: 3
ensemble: { servers: 3, spare: [ 4, 5, 6 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5, 6 ] }
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { members: [ 4, 5, 6 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 1, 2, 3 ] }
  - { at: 20s, write: { through: 3, path: /x, value: "1" } }  # added
  - { after: "configurationWritten by 1 with file nextDeleted, version 1.4", restart: [ 1, 2 ] }  # added
  - { after: committed with zxid 1.4, restart: 1 }  # added
  - { after: configurationActivated by 6 with version 1.4, restart: [ 2, 3 ] }  # added
  - { at: 25s, write: { through: 5, path: /lost, value: "1" } }  # added
until: 35s
