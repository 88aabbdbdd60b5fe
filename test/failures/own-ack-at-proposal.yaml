zablab: 3
bugs: fixed
ensemble: { servers: 2, variants: [ own-ack-at-proposal ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, hold: [ 2, 1 ], message: { type: newLeader } }
  - { at: 23s, write: { through: 2, path: /x, value: "1" } }
decisions: [ "disk 2 sync #7: 50ms" ]
until: 24s
