zablab: 2
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, ephemeral: true, by: alice, through: 3 } }
  - { at: 1.5s, exists: { path: /a, watch: true, by: bob, through: 1 } }
  - { at: 1.5s, watch: { path: /, below: true, by: carol } }
  - { at: 2s, kill: leader, for: 3s }
  - { at: 2s, set: { path: /a, data: two, by: alice } }
  - { at: 6s, pauseClient: { by: alice }, for: 9s }
  - { at: 7s, pause: 1, for: 5s }
  - { at: 16s, get: { path: /a, by: alice } }
expect: [{ node: { path: /a, at: running, exists: false } }]
