zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ forget-current-epoch ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
until: 300ms
