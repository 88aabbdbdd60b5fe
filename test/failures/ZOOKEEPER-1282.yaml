zablab: 1
ensemble: { servers: 2, variants: [ ZOOKEEPER-1282 ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
until: 300ms
