zablab: 1
ensemble: { servers: 2, variants: [ ignore-higher-rounds ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 2 }
until: 372s
