zablab: 1
name: zookeeper-1136
ensemble: { servers: 2, variants: [ ZOOKEEPER-1136 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
until: 300ms
breaks:
  - no bad state
