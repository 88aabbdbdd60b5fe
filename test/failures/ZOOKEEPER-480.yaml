zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-480 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 1s, slowDisk: 1, latency: 500ms }
  - { at: 1.1s, restart: 3 }
decisions: [ "queue 2 sync #1: 400ms" ]
until: 1.5s
