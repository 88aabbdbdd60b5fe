zablab: 3
name: zookeeper-3911
ensemble: { servers: 3, tickTime: 400, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { after: applied, restart: 2 }
  - { after: 2nd newLeaderAckReceived by 3, kill: 3 }
until: 4.5s
breaks:
  - leader completeness
