zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ count-any-round ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: [ 1, 3 ], for: 1ms }
until: 1.5s
