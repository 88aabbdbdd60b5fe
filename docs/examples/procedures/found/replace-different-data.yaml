zablab: 3
ensemble: { servers: 3, spare: [ 4 ],
  fixes: [ ZOOKEEPER-1549, ZOOKEEPER-4882, deleted-log-stays-open ] }
seed: "6"
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: 4 }
  - { at: 10s, create: { path: /owned, by: 3, ephemeral: true } }  # added
  - { at: 16s, bridge: 4, for: 15s }  # added
  - { at: 20s, waitFor: all }
  - { then: 0s, reconfig: { add: [ 4 ], remove: [ 1 ] } }
  - { then: 0s, waitFor: reconfig }
  - { then: 10s, waitFor: all }
  - { then: 0s, kill: 1 }
until: 50s
