zablab: 3
ensemble: { servers: 3, spare: [ 4, 5 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all, members: [ 1, 2, 3, 4, 5 ] }
  - { at: 22s, partition: [ [ 2, 3 ], [ 1, 4, 5 ] ], for: 15s }  # added
until: 53s
