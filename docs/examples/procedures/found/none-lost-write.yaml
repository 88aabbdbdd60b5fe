zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 10s, failDisk: 1, failures: 1, for: 35s }  # added
  - { at: 20s, write: { path: /x, value: 1, through: 3, session: kept } }  # added
  - { at: 30s, write: { path: /added2-3, value: 1, through: 3, session: kept } }  # added
  - { after: logSynced by 1 with zxid 1.3, powerOff: [ 1, 2 ], for: 10s }  # added
until: 45s
