zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ vote-ignores-zxid ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
  - { after: stateChanged, failDisk: 3, operations: [ append ] }
until: 1.5s
