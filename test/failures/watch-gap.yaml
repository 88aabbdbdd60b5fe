zablab: 3
bugs: fixed
ensemble: { servers: 2, tickTime: 400, variants: [ watch-gap ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, create: { through: 1, path: /x } }
  - { at: 1s, create: { path: /b, by: 1, data: "0" } }
  - { at: 1s, children: { path: /b, by: 3, timeout: 2.4s, watch: true } }
  - { at: 2s, cut: [ 2, 1 ], for: 2s }
  - { at: 2s, delete: { path: /b, version: -1, by: 1, timeout: 2.4s } }
until: 457s
