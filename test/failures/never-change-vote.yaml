zablab: 1
ensemble: { servers: 2, variants: [ never-change-vote ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
until: 371s
