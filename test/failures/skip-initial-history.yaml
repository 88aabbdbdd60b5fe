zablab: 3
bugs: fixed
ensemble: { servers: 2, counterMax: 2, variants: [ skip-initial-history ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: "1", through: 1, count: 2, window: 2 } }
until: 2s
