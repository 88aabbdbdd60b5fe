zablab: 1
name: zookeeper-1282
ensemble: { servers: 2, variants: [ ZOOKEEPER-1282 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
until: 300ms
breaks:
  - history before NEWLEADER
