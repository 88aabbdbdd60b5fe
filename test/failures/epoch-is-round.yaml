zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ epoch-is-round ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, restart: 1 }
until: 1.5s
