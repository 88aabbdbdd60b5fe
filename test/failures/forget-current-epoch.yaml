zablab: 1
ensemble: { servers: 1, variants: [ forget-current-epoch ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
until: 300ms
