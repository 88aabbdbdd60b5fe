zablab: 3
name: snap-over-a-longer-log
bugs: fixed # snap-keeps-log does the same in later releases.
ensemble: { servers: 3, release: 3.4.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
steps:
  - { at: 0s, start: all }
  - { at: 4s, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 4s, write: { through: 3, path: /x, value: "1" } }
  - { at: 15s, partition: [ [ 2 ], [ 1, 3 ] ] }
until: 26s
breaks:
  - history consistency
