zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ ZOOKEEPER-1282 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
until: 300ms
