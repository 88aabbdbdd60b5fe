zablab: 3
name: healthy
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 7.463s, start: 1 }
  - { at: 7.957s, start: 3 }
  - { at: 19.065s, start: 2 }
  - { at: 24.785s, write: { path: /a, value: v, through: 1, client: 6, count: 20, window: 20 } }
  - { every: 300ms, from: 10.951s, times: 83, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 23.651s, times: 41, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 11.151s, times: 82, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 36.018s
