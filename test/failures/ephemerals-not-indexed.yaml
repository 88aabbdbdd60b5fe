zablab: 3
bugs: fixed
ensemble: { servers: 2, snapCount: 2, variants: [ ephemerals-not-indexed ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 100us }
steps:
  - { at: 0s, start: all }
  - { at: 1s, set: { path: /a/a, data: "24", version: 0, by: 2, timeout: 8s } }
  - { at: 1s, create: { path: /a, by: 1, data: "0" } }
  - { at: 2s, create: { path: /a/b, ephemeral: true, by: 2, timeout: 1.2s } }
  - { at: 2s, create: { path: /b/a, by: 3, timeout: 2.4s } }
  - { at: 3s, restart: 1 }
until: 3.5s
