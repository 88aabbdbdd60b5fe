zablab: 1
name: zookeeper-1270
ensemble: { servers: 3, variants: [ ZOOKEEPER-1270 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 100ms, slowDisk: 3, latency: 300ms, operations: [ save ] }
until: 1s
breaks:
  - a leader counts itself
