zablab: 2
name: zookeeper-2819
ensemble: { servers: [ 3 ], spare: [ 4 ], reconfigEnabled: false, variants: [ ZOOKEEPER-2819 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 3, 4 ] }
until: 2s
breaks:
  - configurations form a chain
