zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ no-step-down ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [ [ 1, 2 ], [ 3 ] ], for: 10s }
  - { at: 13s, write: { through: 2, path: /x, value: "1" } }
until: 754s
