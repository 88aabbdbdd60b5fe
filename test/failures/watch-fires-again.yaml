zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ watch-fires-again ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /a, by: 1, data: "0" } }
  - { at: 1s, exists: { path: /a/a, by: 1, timeout: 4s, watch: true } }
  - { at: 1s, create: { path: /a/a, by: 3, timeout: 600ms } }
  - { at: 1s, set: { path: /a/a, data: "70", version: 0, by: 1, through: 1, timeout: 4s } }
until: 1.5s
