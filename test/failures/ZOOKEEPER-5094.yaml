zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [trunc-of-committed, ZOOKEEPER-5094], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /x, value: '1', through: 3, session: kept } }
  - { after: committed by 3 with zxid 1.2, wait: 0ms, kill: 1 }
  - { after: committed by 3 with zxid 1.2, wait: 1ms, start: 1 }
  - { at: 1.9s, hold: [3, 1], message: { type: newLeader }, as: late }
  - { after: applied by 1 with zxid 1.2, wait: 1ms, reset: [1, 3], optional: true }
  - { at: 8s, write: { path: /y, value: '2', through: 3, session: kept } }
  - { at: 12s, kill: 1 }
  - { at: 13s, start: 1 }
decisions:
  - 'queue 3 commit #4: 2s'
breaks: [truncation durability]
until: 20s
