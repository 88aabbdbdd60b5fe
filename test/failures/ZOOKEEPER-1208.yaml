zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ZOOKEEPER-1208 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /a, by: 1, data: "0" } }
  - { at: 1s, closeSession: { by: 1 } }
  - { at: 1s, create: { path: /a/a, ephemeral: true, by: 1, timeout: 1.2s } }
until: 1.5s
