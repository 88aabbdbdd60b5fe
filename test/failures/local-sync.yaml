zablab: 3
bugs: fixed
ensemble: { servers: [ 1, 3 ], variants: [ local-sync ], clientExpiry: false }
network: { latency: 10ms, partitions: stall }
disk: { sync: 1ms }
seed: "7"
steps:
  - { at: 0s, start: all }
  - { at: 1s, delete: { path: /a, version: 1, by: 2, timeout: 4s } }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, dropPackets: [ 3, 1 ], percent: 8 }
  - { at: 1.5s, children: { path: /a, by: 2, timeout: 1.2s, sync: true } }
until: 2s
