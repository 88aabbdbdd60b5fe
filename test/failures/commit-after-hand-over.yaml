zablab: 3
ensemble: { servers: [ 2, 3 ], variants: [ commit-after-hand-over ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [ server.3=localhost:4002:3890;2183 ], through: 3, by: 1 } }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
until: 1.5s
