zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ ZOOKEEPER-962 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, kill: 3, for: 1.5s }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
until: 2.5s
