zablab: 3
ensemble: { servers: 3, forceSync: false }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /a, value: own, through: 1, session: kept } }
  - { at: 451ms, flap: [ 3, 1 ], down: 500ms, up: 500ms, for: 2.701s }
  - { after: syncReceived, wait: 20ms, restart: 3 }
  - { at: 459ms, restart: 3 }
  - { after: diskLoaded, wait: 20ms, restart: 3 }
  - { at: 456ms, powerOff: [ 1, 3 ], unsynced: torn, for: 20.401s }
  - { at: 1.567s, powerOff: [ 1, 2, 3 ], unsynced: lost, for: 101ms }
  - { at: 1ms, write: { path: /added, value: 0, through: 3, client: 3 } }
  - { at: 2.487s, write: { path: /added, value: 1, through: 2, client: 4 } }
  - { at: 2.684s, write: { path: /added, value: 2, through: 3, client: 5 } }
  - { at: 1.759s, write: { path: /added, value: 3, through: 2, client: 3 } }
  - { at: 1.219s, write: { path: /added, value: 4, through: 3, client: 4 } }
  - { at: 1.221s, write: { path: /added, value: 5, through: 1, client: 5 } }
  - { at: 1.22s, write: { path: /added, value: 6, through: 2, client: 3 } }
  - { at: 1.22s, write: { path: /added, value: 7, through: 2, client: 4 } }
  - { at: 1ms, write: { path: /added, value: 8, through: 2, client: 5 } }
  - { at: 22.469s, write: { path: /added, value: 9, through: 3, client: 3 } }
  - { at: 16.366s, write: { path: /added, value: 10, through: 3, client: 4 } }
  - { at: 18.856s, write: { path: /added, value: 11, through: 2, client: 5 } }
  - { at: 18.186s, write: { path: /added, value: 12, through: 1, client: 3 } }
  - { at: 1ms, write: { path: /added, value: 13, through: 3, client: 4 } }
  - { at: 12.779s, write: { path: /added, value: 14, through: 1, client: 5 } }
  - { at: 8.682s, write: { path: /added, value: 15, through: 1, client: 3 } }
  - { at: 12.896s, write: { path: /added, value: 16, through: 3, client: 4 } }
  - { at: 1.067s, write: { path: /added, value: 17, through: 3, client: 5 } }
  - { at: 1.619s, write: { path: /added, value: 18, through: 2, client: 3 } }
  - { at: 1.632s, write: { path: /added, value: 19, through: 3, client: 4 } }
  - { every: 9.25s, from: 56.262s, times: 40, write: { path: /fresh, value: 1, through: leader, client: 2 } }
until: 1166.261s
seed: 1/3
