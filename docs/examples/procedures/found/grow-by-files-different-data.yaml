zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "3"
steps:
  - { at: 0s, start: all }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4, 5 ] ], for: 30s }  # added
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { at: 56s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 70s, write: { through: 5, path: /added9-5, value: 1 } }  # added
until: 80s
