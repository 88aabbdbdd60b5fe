zablab: 3
name: trunc
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 3.998s, start: 2 }
  - { at: 4.189s, start: 3 }
  - { at: 7.323s, start: 1 }
  - { at: 9.932s, write: { path: /a, value: v, through: 3, client: 6, count: 3, window: 3 } }
  - { at: 10.526s, open: { through: 3, client: 7 } }
  - { at: 11.526s, pause: 1 }
  - { at: 11.527s, pause: 2 }
  - { at: 11.829s, write: { path: /unanswered, value: x, through: 3, client: 7, session: kept } }
  - { at: 13.329s, kill: 3 }
  - { at: 13.331s, kill: 1 }
  - { at: 13.332s, kill: 2 }
  - { at: 18.813s, start: 2 }
  - { at: 19.094s, start: 1 }
  - { at: 26.011s, start: 3 }
until: 29.189s
