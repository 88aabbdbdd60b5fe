zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-4882 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, fillDisk: 1, for: 100ms }
decisions: [ "disk 1 sync #4: 5ms" ]
until: 1.5s
