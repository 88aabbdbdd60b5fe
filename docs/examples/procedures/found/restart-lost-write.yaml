zablab: 3
ensemble: { servers: 3, fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all }
  - { after: 2nd learnerReady by 1 with epoch 1, write: { through: 3, path: /x, value: "1" } }  # added
  - { after: committed with zxid 1.1, cut: [ 3, 2 ], for: 10s }  # added
  - { after: committed with zxid 1.1, slowDisk: 3, latency: 2s, for: 4s }  # added
  - { after: committed with zxid 1.1, hold: [ 3, 1 ], message: { type: upToDate }, for: 20s }  # added
  - { at: 18s, reset: [ 1, 3 ] }  # added
  - { at: 22s, kill: 3, for: 55s }  # added
until: 99s
