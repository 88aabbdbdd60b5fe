zablab: 3
bugs: fixed
ensemble: { servers: 3, snapCount: 2, variants: [ ZOOKEEPER-3145 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, by: 1, through: 3, ephemeral: true } }
  - { at: 2s, slowDisk: 1, latency: 200ms, operations: [ save ] }
  - { at: 2s, set: { path: /a, data: "1", by: 2, through: 3 } }
  - { at: 2.1s, closeSession: { by: 1 } }
  - { at: 3s, restart: 1 }
  - { at: 4s, closeSession: { by: 2 } }
until: 4.5s
