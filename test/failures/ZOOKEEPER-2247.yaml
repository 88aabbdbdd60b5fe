zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ZOOKEEPER-2247 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, failDisk: 1, operations: [ append ], failures: 1 }
until: 743s
