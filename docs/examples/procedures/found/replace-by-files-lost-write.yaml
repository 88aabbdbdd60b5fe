zablab: 3
ensemble: { servers: 3, spare: [ 4 ],
  fixes: [ ZOOKEEPER-4882, deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, roll: all, members: [ 2, 3, 4 ] }
  - { at: 60s, write: { path: /x, value: 1, through: 4, client: 2, session: kept } }  # added
  - { at: 70s, hold: [ 4, 3 ], message: { type: proposal }, for: 60s }  # added
  - { at: 80s, slowDisk: 4, latency: 7s, for: 40s }  # added
  - { at: 90s, write: { path: /step17, value: 1, through: 4, client: 2, session: kept } }  # added
  - { at: 92s, hold: [ 4, 2 ], message: { type: proposal }, for: 10s }  # added
  - { at: 98s, reset: [ 2, 4 ] }  # added
  - { after: 2nd newLeaderAckSent by 2 with epoch 2, powerOff: [ 2, 4 ], for: 7s }  # added
until: 135s
