zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-1367 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, by: 1, through: 3 } }
  - { at: 2s, kill: 1, for: 1s }
  - { at: 2s, create: { path: /b, by: 2, through: 3, ephemeral: true } }
  - { at: 4s, create: { path: /c, by: 1 } }
until: 4.5s
