zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ commit-queue-survives ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 3 }
  - { at: 2s, pause: 3, for: 10s }
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
until: 13s
