zablab: 3
name: zookeeper-4394
ensemble: { servers: 3, release: 3.8.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, write: { through: 3, path: /x, value: "1" } }
  - { at: 0s, powerOff: 3, for: 1s }
  - { at: 0s, write: { through: 2, path: /x, value: "1" } }
until: 1.5s
breaks:
  - no protocol violation
