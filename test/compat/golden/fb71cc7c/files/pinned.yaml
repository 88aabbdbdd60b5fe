zablab: 3
ensemble: { servers: 3, release: 3.10.0, bugs: fixed, clientWaits: false }
digestSalt: [1, 2]
steps:
  - { at: 0s, start: all }
  - { at: 2s, roll: all, gate: ruok, waitForAll: true, for: 1s }
expectAt: 30s
expect: [{ leader: any }]
