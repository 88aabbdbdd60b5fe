zablab: 3
name: partial-partition
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
steps:
  - { at: 4.271s, start: 3 }
  - { at: 4.282s, start: 2 }
  - { at: 8.101s, start: 1 }
  - { at: 10.977s, cut: [1, 3] }
  - { at: 24.978s, kill: 2 }
  - { at: 31.041s, heal: all }
  - { at: 54.952s, start: 2 }
  - { every: 300ms, from: 9.113s, times: 160, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 5.613s, times: 172, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 5.713s, times: 171, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 57.306s
