zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [ trunc-keeps-next ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 1.01s, write: { through: 3, path: /x, value: "1" } }
  - { after: ackEpochSent by 2 with leader 1, slowDisk: 2, latency: 1.5s }
  - { after: ackEpochSent by 2 with leader 1, heal: all }
until: 8s
