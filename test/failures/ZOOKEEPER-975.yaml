zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ ZOOKEEPER-975 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2 ], apart: 1ms }
until: 100ms
