zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "4"
steps:
  - { at: 0s, start: all }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2, 4, 5 ] ], for: 30s }  # added
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
until: 80s
