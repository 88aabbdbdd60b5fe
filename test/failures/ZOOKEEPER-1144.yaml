zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-1144 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 3 ] }
  - { at: 0s, slowDisk: 3, latency: 50ms }
until: 1s
