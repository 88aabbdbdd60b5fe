zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ deliver-at-proposal ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, kill: 3, for: 1s }
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, restart: 3 }
until: 2.5s
