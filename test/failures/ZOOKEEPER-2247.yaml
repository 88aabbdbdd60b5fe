zablab: 1
ensemble: { servers: 1, variants: [ ZOOKEEPER-2247 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, failDisk: 1, operations: [ append ], failures: 1 }
until: 743s
