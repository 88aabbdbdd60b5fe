zablab: 3
bugs: fixed
ensemble: { servers: [ 3 ], variants: [ version-of-applied-znode ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 3 }
  - { at: 1s, write: { through: 3, path: /a, value: "1" } }
  - { at: 1s, create: { path: /a/a, by: 2, timeout: 8s } }
  - { at: 2s, multi: { by: 1, through: 3, timeout: 2.4s, parts: [ { set: { path: /a/a, data: "2", version: -1 } }, { set: { path: /a/a, data: "12", version: 1 } }, { create: { path: /a/a } }, { create: { path: /a/b, ttl: 500ms } } ] } }
until: 2.5s
