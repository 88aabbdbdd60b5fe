zablab: 3
ensemble: { servers: 3, tickTime: 200, spare: [ 4, 5, 6 ], variants: [ establish-with-old-quorum ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [ 5 ], remove: [ 6 ], through: 1, by: 1 } }
  - { at: 1.02s, restart: 1 }
until: 1.5s
