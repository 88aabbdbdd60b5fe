zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ZOOKEEPER-1412 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /b, by: 4, timeout: 2.4s } }
  - { at: 2s, exists: { path: /b, by: 3, timeout: 1.2s } }
until: 2.5s
