zablab: 3
ensemble: { servers: 3, release: 3.9.3, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 3 }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
  - { at: 2.5s, kill: 3, for: 1s }
  - { at: 3s, write: { through: 1, path: /x, value: "1" } }
  - { at: 4s, kill: 1, for: 1s }
until: 5.5s
