zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 18s, fillDisk: 2, for: 5s }  # added
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
  - { at: 20s, write: { through: 3, path: /x, value: "1" } }  # added
  - { after: committed with zxid 1.5, restart: [ 4, 5 ] }  # added
until: 28s
