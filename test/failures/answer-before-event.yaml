zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ answer-before-event ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { through: 1, path: /a, value: "1" } }
  - { at: 1s, watch: { path: /a/b, by: 2, timeout: 1.2s, below: true } }
  - { at: 1s, create: { path: /a/b, container: true, by: 2, timeout: 1.2s } }
until: 1.5s
