zablab: 3
title:
  en: If there were no TRUNC
  zh-CN: 如果没有 TRUNC
asks:
  en: The old leader, 3, returns with 1.4, which no other server has. What happens to it?
  zh-CN: 旧领导者 3 带着其他服务器都没有的 1.4 归来。这个事务会怎样？
answer:
  en: It stays. 3 follows 2 with a transaction that is not in the history of 2.
  zh-CN: 它留了下来。3 跟随 2，却带着一个不在 2 的历史中的事务。
source: DSN 2011, Phase 2; LearnerHandler.syncFollower
bugs: fixed
ensemble: { servers: 3, variants: [no-trunc] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, partition: [[1, 2], [3]], for: 10s }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
breaks: [history consistency]
until: 13s
