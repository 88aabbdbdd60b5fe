zablab: 3
ensemble: { servers: 3, spare: [ 4 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: 4 }
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 4 ], remove: [ 1 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: 1 }
  - { after: committed with zxid 1.2, partition: [ [ 1, 2 ], [ 3, 4 ] ], for: 50s }  # added
  - { at: 30s, restart: [ 1, 2 ] }  # added
  - { at: 40s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 50s, restart: [ 1, 2 ] }  # added
until: 55s
