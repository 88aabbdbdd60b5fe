zablab: 3
title:
  en: TRUNC removes too much
  zh-CN: TRUNC 删得太多
asks:
  en: The old leader, 3, returns with the uncommitted 1.4, and is told to truncate to 1.3. What does it remove?
  zh-CN: 旧领导者 3 带着未提交的 1.4 归来，被要求截断到 1.3。它删除了什么？
answer:
  en: 1.4, and also 1.3, which was committed.
  zh-CN: 删除了 1.4，也删除了已提交的 1.3。
source: ZOOKEEPER-1156
bugs: fixed
ensemble: { servers: 3, variants: [ZOOKEEPER-1156] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, partition: [[1, 2], [3]], for: 10s }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
breaks: [truncation durability, contiguity, history is synced before the ACK of NEWLEADER]
until: 13s
