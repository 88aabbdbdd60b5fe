zablab: 3
bugs: fixed
ensemble: { servers: [ 2, 3 ], variants: [ first-touch-only ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, delete: { through: 3, path: /x } }
  - { at: 1s, watch: { path: /a/a, by: 2, timeout: 2.4s } }
until: 6.5s
