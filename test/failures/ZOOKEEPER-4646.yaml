zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ ZOOKEEPER-4646 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
  - { after: stateChanged, failDisk: 2, operations: [ append ] }
until: 4s
