zablab: 1
name: zookeeper-2418
ensemble: { servers: 3, release: 3.5.9 }
network: { latency: 1ms }
disk: { sync: 1ms }
handOver: 100us
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, partition: [ [ 3 ], [ 1, 2 ] ], for: 30s }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 14s, partition: [ [ 1 ], [ 2, 3 ] ] }
  - { after: connectFailed by 3, restart: 2 }
  - { after: learnerActive by 3, kill: 2 }
  - { at: 34s, write: { through: 3, path: /x, value: "1" } }
until: 35s
breaks:
  - nothing answered is lost
