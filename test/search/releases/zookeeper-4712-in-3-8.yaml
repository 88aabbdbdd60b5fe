zablab: 3
name: zookeeper-4712-in-3-8
ensemble: { servers: [ 2, 3 ], release: 3.8.0, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { after: proposed, wait: 1ms, restart: 3 }
decisions:
  - "queue 3 sync #1: 1ms"
  - "queue 2 sync #1: 1ms"
until: 1.5s
breaks:
  - history consistency
