zablab: 1
ensemble: { servers: 1, variants: [ epoch-is-round ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, restart: 1 }
until: 1.5s
