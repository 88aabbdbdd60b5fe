# A standalone server answers before its log is on the disk.
zablab: 3
ensemble: { servers: 1, standalone: true, forceSync: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1' } }
  - { at: 1.5s, powerOff: 1, unsynced: lost, for: 1s }
until: 5s
