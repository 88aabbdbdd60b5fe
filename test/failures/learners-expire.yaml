zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ learners-expire ], clientExpiry: false, clientWaits: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, watch: { path: /b/a, by: 3, timeout: 600ms } }
until: 6.5s
