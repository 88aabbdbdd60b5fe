zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 20s, write: { through: 3, path: /x, value: "1" } }  # added
  - { after: logSynced with zxid 1.2, powerOff: [ 1, 2, 3 ], for: 10s }  # added
  - { after: ackEpochSent by 2 with epoch 2, partition: [ [ 3 ], [ 1, 2 ] ], for: 65s }  # added
until: 110s
