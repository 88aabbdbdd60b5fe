zablab: 1
title:
  en: A snapshot brings back a truncated transaction
  zh-CN: 快照带回了被截断的事务
asks:
  en: Only 3 has 1.1, in its log and in a snapshot. Its new leader tells it to truncate. Is 1.1 gone?
  zh-CN: 只有 3 拥有 1.1，日志和快照里都有。新领导者让它截断。1.1 消失了吗？
answer:
  en: Only from the log. 3 then loads its newest snapshot, and has 1.1 in its tree again.
  zh-CN: 只是从日志中消失了。3 随后加载最新的快照，树里又有了 1.1。
source: ZOOKEEPER-1549, ZOOKEEPER-4837, ZOOKEEPER-1558, ZKDatabase.truncateLog
ensemble: { servers: 3, tickTime: 100, initLimit: 5, variants: [ZOOKEEPER-1549] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 5ms
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [[3], [1, 2]], for: 1s }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 1.8s, restart: 2 }
  - { at: 2.1s, partition: [[3], [1, 2]], for: 1s }
breaks: [history consistency]
until: 3.5s
