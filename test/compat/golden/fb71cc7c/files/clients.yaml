zablab: 2
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 0s, on: 2nd create, loseReply: any }
  - { at: 1s, create: { path: /a, ephemeral: true, by: alice, through: 1 } }
  - { at: 2s, create: { path: /b, by: alice } }
  - { at: 4s, get: { path: /a, watch: true, by: bob } }
  - { at: 5s, isolate: alice, for: 8s }
  - { at: 6s, partition: [[1], [2, 3]], for: 1s }
  - { at: 14s, children: { path: /, by: bob } }
expect: [{ node: { path: /a, at: running, exists: false } }]
until: 16s
