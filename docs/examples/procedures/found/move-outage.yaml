zablab: 3
ensemble: { servers: 3, spare: [ 4, 5, 6 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5, 6 ] }
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { members: [ 4, 5, 6 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: [ 1, 2, 3 ] }
  - { after: "configurationWritten by 1 with file next, version 1.2", restart: [ 5, 6 ] }  # added
until: 145s
