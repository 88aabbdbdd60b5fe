zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-1270 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 100ms, slowDisk: 3, latency: 300ms, operations: [ save ] }
until: 1s
