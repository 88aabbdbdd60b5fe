zablab: 3
name: observer
ensemble:
  release: 3.8.0
  servers: [1, 2, 3, 4]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
  observers: [4]
steps:
  - { at: 1.976s, start: 3 }
  - { at: 2.261s, start: 2 }
  - { at: 5.321s, start: 4 }
  - { at: 5.711s, start: 1 }
  - { at: 9.433s, kill: 3 }
  - { at: 12.832s, kill: 4 }
  - { at: 16.759s, start: 4 }
  - { every: 400ms, from: 7.671s, times: 29, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 400ms, from: 3.371s, times: 39, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 400ms, from: 3.471s, times: 39, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
  - { every: 400ms, from: 7.171s, times: 30, write: { path: /w, value: x, through: 4, client: 4, session: kept } }
until: 19.295s
