zablab: 3
name: zookeeper-3642
ensemble: { servers: 3, tickTime: 200, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, restart: [ 1, 3 ] }
  - { at: 0s, start: 2 }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { after: databaseReplaced, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 6s, write: { through: 2, path: /x, value: "1" } }
until: 6.5s
breaks:
  - restart preserves acknowledged state
