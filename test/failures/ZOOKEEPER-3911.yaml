zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ ZOOKEEPER-3911 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 300ms, write: { through: 1, path: /x, value: "1" } }
  - { at: 310ms, fillDisk: 1, for: 1s }
until: 3s
