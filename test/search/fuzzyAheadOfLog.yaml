zablab: 3
ensemble: { servers: 3, observers: [ 3 ], snapCount: 2 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, by: 2, through: 3, timeout: 6s, ephemeral: true } }
  - { at: 1s, create: { through: 2, path: /x } }
  - { at: 1s, closeSession: { by: 2 } }
  - { at: 1s, set: { path: /a, data: "51", version: -1, by: 2, timeout: 600ms } }
  - { at: 1.5s, create: { path: /b, by: 2, timeout: 4s } }
  - { at: 1.5s, slowDisk: [ 1, 3 ], operations: [ sync ], latency: 200ms }
  - { at: 1.8s, create: { through: 2, path: /x } }
  - { at: 1.9s, create: { through: 3, path: /x } }
  - { at: 2s, create: { through: 3, path: /x } }
  - { at: 2s, create: { path: /e2, by: 2, through: 3, timeout: 6s, ephemeral: true } }
  - { at: 2s, multi: { by: 2, timeout: 4s, parts: [ { set: { path: /b, data: "71", version: 0 } }, { delete: { path: /b, version: 1 } }, { check: { path: /a, version: 1 } }, { set: { path: /a, data: "32", version: -1 } } ] } }
  - { at: 2s, closeSession: { by: 2 } }
  - { at: 2.5s, restart: 3 }
decisions: [ "1→2 ACK #13: 600us", "1→2 ACK #14: 600us" ]
until: 3s
