zablab: 3
ensemble: { servers: 3, release: 3.8.0, variants: [ log-writer-first ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 100us
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, kill: 3 }
  - { at: 3s, write: { through: 2, path: /x, value: "1" } }
  - { at: 3s, write: { through: 2, path: /x, value: "1" } }
  - { at: 3s, write: { through: 2, path: /x, value: "1" } }
  - { at: 3s, write: { through: 2, path: /x, value: "1" } }
  - { at: 4s, settle: [ 2, 3 ] }
until: 745s
