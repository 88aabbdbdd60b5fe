zablab: 3
bugs: fixed
ensemble: { servers: [ 3 ], spare: [ 4 ], reconfigEnabled: false,
  variants: [ ZOOKEEPER-2819 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 3, 4 ] }
until: 2s
