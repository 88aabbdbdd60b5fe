zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { at: 24s, fillDisk: 3, for: 100ms }  # added
  - { at: 24s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 28s, write: { through: 3, path: /step22, value: 1 } }  # added
  - { at: 42s, write: { through: 5, path: /step23, value: 1 } }  # added
until: 50s
