zablab: 3
bugs: fixed
ensemble: { servers: 7, tickTime: 200, variants: [ ZOOKEEPER-1192 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 200ms, kill: [ 1, 3 ] }
  - { at: 400ms, kill: 7, for: 1s }
  - { at: 500ms, kill: 4 }
  - { at: 1s, kill: 5 }
  - { at: 1.2s, start: [ 1, 3, 4, 5 ] }
until: 3.5s
