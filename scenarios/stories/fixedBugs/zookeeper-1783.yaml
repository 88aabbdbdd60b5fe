zablab: 1
name: zookeeper-1783
ensemble: { servers: [ 2, 3 ], spare: [ 4, 5, 6 ], reconfigEnabled: true, variants: [ ZOOKEEPER-1783 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 2, 3, 6 ] }
until: 2s
breaks:
  - a learner follows its configuration
