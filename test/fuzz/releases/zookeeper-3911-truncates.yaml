zablab: 1
name: zookeeper-3911-truncates
ensemble: { servers: 3, release: 3.5.7 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 300ms, fillDisk: 3, for: 5s }
  - { at: 4s, write: { through: 3, path: /x, value: "1" } }
  - { after: logSynced by 2, kill: 2, for: 1s }
  - { after: newLeaderAcked by 1, kill: 1, for: 1s }
until: 6.5s
breaks:
  - truncation durability
  - leader completeness
  - contiguity
