zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4 ] }
  - { then: 0s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { at: 48s, fillDisk: 3, for: 5s }  # added
  - { at: 48s, write: { through: 4, path: /x, value: "1" } }  # added
until: 430s
