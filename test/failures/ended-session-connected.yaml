zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ended-session-connected ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 500ms, get: { path: /b/a/a, by: 5, timeout: 1.2s, watch: true } }
  - { at: 1s, pauseClient: { by: 5 } }
until: 6.5s
