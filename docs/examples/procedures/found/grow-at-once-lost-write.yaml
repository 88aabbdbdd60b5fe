zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
  - { after: committed with zxid 1.2, partition: [ [ 1, 2 ], [ 3, 4, 5 ] ], for: 60s }  # added
  - { at: 40s, restart: [ 1, 2 ] }  # added
  - { at: 50s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 60s, restart: [ 1, 2 ] }  # added
until: 65s
