zablab: 2
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, get: { path: /missing }, error: NONODE }
  - { at: 2s, kill: leader }
expectAt: 4s
until: 5s
expect: [{ leader: 2 }]
