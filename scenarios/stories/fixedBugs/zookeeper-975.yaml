zablab: 1
name: zookeeper-975
ensemble: { servers: 2, variants: [ ZOOKEEPER-975 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 1, 2 ], apart: 1ms }
until: 100ms
breaks:
  - quorum behind a decision
