zablab: 3
title:
  en: A snapshot brings back a truncated transaction
  zh-CN: 快照带回了被截断的事务
asks:
  en: Only 3 has /ghost, in its log and in a snapshot. Its new leader tells it to truncate. Is /ghost gone?
  zh-CN: 只有 3 拥有 /ghost，日志和快照里都有。新领导者让它截断。/ghost 消失了吗？
answer:
  en: Only from the log. 3 then loads its newest snapshot, and shows a znode that was never committed.
  zh-CN: 只是从日志中消失了。3 随后加载最新的快照，于是出现了一个从未提交的 znode。
source: ZOOKEEPER-1549, ZOOKEEPER-4837, ZOOKEEPER-1558, ZKDatabase.truncateLog
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ZOOKEEPER-1549] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: '1', session: kept } }
  # Only 3 logs /ghost.
  - { at: 2s, hold: [3, 1], message: { type: proposal }, as: one }
  - { at: 2s, hold: [3, 2], message: { type: proposal }, as: two }
  - { at: 2s, write: { through: 3, path: /ghost, value: '1', session: kept } }
  # 3 is elected again and writes a snapshot with /ghost, but no learner reaches it.
  - { at: 2.5s, hold: [1, 3], message: { type: followerInfo }, as: three }
  - { at: 2.5s, hold: [2, 3], message: { type: followerInfo }, as: four }
  - { at: 3s, restart: [1, 2, 3] }
  - { at: 5s, kill: 3 }
  # 1 and 2 continue without it, and send it a TRUNC.
  - { at: 5s, restart: [1, 2] }
  - { at: 7s, start: 3 }
expect:
  - { sync: { learner: 3, mode: TRUNC } }
  - { value: { at: 3, path: /ghost, is: '1' } }
  - { value: { at: 2, path: /ghost, is: null } }
breaks: [history consistency]
until: 9s
