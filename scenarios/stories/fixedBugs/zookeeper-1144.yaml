zablab: 1
name: zookeeper-1144
ensemble: { servers: 3, variants: [ ZOOKEEPER-1144 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 2, 3 ] }
  - { at: 0s, slowDisk: 3, latency: 50ms }
until: 1s
breaks:
  - a leader counts itself
