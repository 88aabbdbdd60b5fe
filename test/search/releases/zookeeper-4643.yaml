zablab: 3
name: zookeeper-4643
ensemble: { servers: 3, tickTime: 200, release: 3.8.0, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 400ms, write: { through: 3, path: /x, value: "1" } }
  - { at: 430ms, kill: 2, for: 1.18s }
  - { at: 1s, kill: 1, for: 1s }
  # 2 has stored epoch 2, and is still syncing its history. Its ACK of NEWLEADER never arrives.
  - { at: 1.8s, hold: [2, 3], message: { type: ack }, as: late }
  - { at: 1.858s, powerOff: 2, unsynced: lost, for: 1ms }
until: 2.5s
breaks:
  - truncation durability
  - nothing answered is lost
  - leader completeness
  - contiguity
