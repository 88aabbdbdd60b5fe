zablab: 3
bugs: fixed
ensemble: { servers: 1, counterMax: 1, variants: [ ZOOKEEPER-2845 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 1s, write: { path: /a, value: "1", through: 1, client: 2 } }
until: 1.5s
