# A random run in which observer 7 and three voters answer each other's votes without a pause.
zablab: 3
ensemble: { servers: 7, observers: [6, 7] }
steps:
  - { at: 0s, start: all }
  - { at: 11.734s, powerOff: [ 1, 2 ], unsynced: lost, for: 24.801s }
  - { at: 2.239s, powerOff: 6, unsynced: torn, for: 29.501s }
  - { at: 13.158s, bridge: 7, for: 21.501s }
  - { at: 6.428s, powerOff: [ 2, 3 ], unsynced: torn, for: 1ms }
  - { after: 3rd newLeaderAckSent, wait: 0s, powerOff: 3, unsynced: prefix, for: 9.101s }
  - { at: 11.724s, write: { path: /added, value: 0, through: 2, client: 2 } }
  - { at: 24.607s, write: { path: /added, value: 1, through: 1, client: 3 } }
  - { at: 19.85s, write: { path: /added, value: 2, through: 5, client: 4 } }
  - { at: 2.238s, write: { path: /added, value: 3, through: 6, client: 2 } }
  - { at: 28.51s, write: { path: /added, value: 4, through: 7, client: 3 } }
  - { at: 13.148s, write: { path: /added, value: 5, through: 6, client: 4 } }
  - { at: 32.281s, write: { path: /added, value: 6, through: 4, client: 2 } }
  - { at: 27.575s, write: { path: /added, value: 7, through: 1, client: 3 } }
  - { at: 25.439s, write: { path: /added, value: 8, through: 2, client: 4 } }
  - { at: 5.928s, write: { path: /added, value: 9, through: 4, client: 2 } }
  - { at: 6.428s, write: { path: /added, value: 10, through: 5, client: 3 } }
  - { at: 6.43s, write: { path: /added, value: 11, through: 6, client: 4 } }
  - { at: 18.086s, write: { path: /added, value: 12, through: 3, client: 2 } }
  - { at: 23.205s, write: { path: /added, value: 13, through: 1, client: 3 } }
  - { at: 21.234s, write: { path: /added, value: 14, through: 7, client: 4 } }
  - { at: 25.16s, write: { path: /added, value: 15, through: 6, client: 2 } }
  - { every: 9.25s, from: 36.537s, times: 40, write: { path: /fresh, value: 1, through: leader, client: 1 } }
until: 1146.536s
seed: 2/44
