zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ack-before-sync ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
until: 1.5s
