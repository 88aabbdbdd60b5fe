zablab: 3
name: leader-paused
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 3.761s, start: 2 }
  - { at: 3.885s, start: 1 }
  - { at: 8.866s, start: 3 }
  - { at: 11.571s, pause: 2 }
  - { at: 26.571s, resume: 2 }
  - { every: 300ms, from: 5.061s, times: 86, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 4.861s, times: 87, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 10.061s, times: 70, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 31.100s
