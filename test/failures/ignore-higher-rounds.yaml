zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ ignore-higher-rounds ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 2 }
until: 372s
