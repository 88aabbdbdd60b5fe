zablab: 3
bugs: fixed
ensemble: { servers: 1, counterMax: 1, variants: [ timeouts-not-restarted ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /b, by: 1, data: "0" } }
until: 1.5s
