zablab: 3
name: zookeeper-4712-in-3-5
ensemble: { servers: 3, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: "1", through: 3, count: 6 } }
  - { at: 1.06s, kill: 3 }
until: 2.5s
breaks:
  - history consistency
