zablab: 3
name: leader-killed
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
steps:
  - { at: 1.900s, start: 2 }
  - { at: 2.215s, start: 3 }
  - { at: 5.006s, start: 1 }
  - { at: 8.055s, kill: 3 }
  - { at: 13.549s, start: 3 }
  - { every: 300ms, from: 6.237s, times: 33, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 3.337s, times: 42, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 3.437s, times: 42, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 16.139s
