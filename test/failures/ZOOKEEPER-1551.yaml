zablab: 3
bugs: fixed
ensemble: { servers: 2, observers: [ 2 ], variants: [ ZOOKEEPER-1551 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /a, value: "1", through: 1, count: 2 } }
  - { at: 1s, restart: 2 }
until: 1.5s
