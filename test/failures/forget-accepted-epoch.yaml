zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ forget-accepted-epoch ], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { after: ackEpochSent by 1, wait: 1ms, restart: 1 }
until: 5s
