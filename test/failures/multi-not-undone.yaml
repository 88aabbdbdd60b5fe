zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ multi-not-undone ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /a, by: 1, data: "0" } }
  - { at: 1s, create: { path: /b, by: 1, data: "0" } }
  - { at: 1s, create: { path: /a/b, by: 3, timeout: 1.2s } }
  - { at: 1s, create: { path: /b/a, container: true, by: 1, timeout: 600ms } }
  - { at: 1s, watch: { path: /a/b, by: 3, timeout: 600ms } }
  - { at: 1s, multi: { by: 3, timeout: 600ms, parts: [ { set: { path: /b/a, data: "45", version: -1 } }, { set: { path: /a/b, data: "75", version: -1 } }, { delete: { path: /b, version: -1 } } ] } }
until: 1.5s
