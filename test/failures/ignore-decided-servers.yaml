zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ignore-decided-servers ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [ 1, 3 ], for: 10s }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
until: 752s
