zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-1514 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, slowDisk: 1, latency: 200ms }
  - { at: 0s, slowDisk: 2, latency: 100ms }
  - { at: 500ms, restart: 3 }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2.5s, restart: 3 }
until: 3s
