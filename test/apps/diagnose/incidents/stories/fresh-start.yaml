zablab: 3
name: fresh-start
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 1.285s, start: 1 }
  - { at: 6.050s, start: 2 }
  - { at: 10.663s, start: 3 }
  - { every: 300ms, from: 6.728s, times: 23, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 6.828s, times: 23, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 12.028s, times: 5, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 13.778s
