zablab: 2
ensemble: { servers: 2 }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, create: { path: /a, data: one, ephemeral: true, by: alice } }
  - { at: 600ms, get: { path: /a, watch: true, by: bob } }
  - { at: 700ms, closeSession: { by: alice } }
until: 800ms
