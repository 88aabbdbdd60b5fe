zablab: 1
ensemble: { servers: [ 2, 3 ], spare: [ 4, 5, 6 ], reconfigEnabled: true,
  variants: [ ZOOKEEPER-1783 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 3, 6 ] }
until: 2s
