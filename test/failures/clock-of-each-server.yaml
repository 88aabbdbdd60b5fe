zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ clock-of-each-server ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /b, by: 1, data: "0" } }
until: 1.5s
