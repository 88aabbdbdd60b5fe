zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
  - { after: committed with zxid 1.2, partition: [ [ 1, 2 ], [ 3, 4, 5 ] ], for: 75s }  # added
  - { at: 70s, restart: [ 1, 2, 5 ] }  # added
  - { at: 80s, restart: [ 1, 2 ] }  # added
  - { at: 85s, write: { through: 5, path: /lost, value: "1" } }  # added
until: 90s
