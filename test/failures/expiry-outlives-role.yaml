zablab: 3
bugs: fixed
ensemble: { servers: 2, tickTime: 200, variants: [ expiry-outlives-role ], clientExpiry: false, clientWaits: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, watch: { path: /a/b, by: 4, timeout: 1.2s } }
  - { at: 1s, pause: 2, for: 900ms }
until: 2.5s
