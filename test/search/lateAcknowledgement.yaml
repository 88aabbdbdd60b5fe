zablab: 3
name: fuzz
ensemble: { servers: 3, localSessionsEnabled: true, variants: [], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, set: { path: /b, by: 2, timeout: 1.2s, data: "2", version: 0 } }
  - { at: 1s, delete: { path: /a/a, version: -1, by: 2, timeout: 600ms } }
  - { at: 1s, create: { path: /b, by: 3, timeout: 4s, acl: world:anyone:cdw } }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 2s, set: { path: /a/a, data: "15", version: -1, by: 3, timeout: 600ms } }
  - { at: 2s, create: { path: /a, by: 3, timeout: 4s, ephemeral: true } }
  - { after: 4th treeChanged by 1, restart: 2 }
decisions:
  - "1→3 ACK #16: 20ms"
  - "2→3 ACK #16: 16ms"
until: 2.5s
breaks:
  - truncation durability
