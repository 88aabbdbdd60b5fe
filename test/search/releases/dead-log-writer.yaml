zablab: 3
name: dead-log-writer
ensemble: { servers: 2, release: 3.8.0, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, failDisk: 2, operations: [ append ] }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
  - { at: 4s, write: { through: 1, path: /x, value: "1" } }
until: 4.5s
