zablab: 3
title:
  en: A DIFF where a TRUNC is due
  zh-CN: 该发 TRUNC 时发了 DIFF
asks:
  en: Only the old leader, 3, has 1.4. When it returns, the committed log of 2 goes from 1.1 to 2.1. Is 1.4 removed?
  zh-CN: 只有旧领导者 3 拥有 1.4。它归来时，2 的已提交日志从 1.1 到 2.1。1.4 会被删除吗？
answer:
  en: No. 1.4 is within that range, so 3 gets a DIFF, and keeps a transaction that no other server has.
  zh-CN: 不会。1.4 落在这个范围内，所以 3 收到的是 DIFF，保留了一个其他服务器都没有的事务。
source: ZOOKEEPER-1154
bugs: fixed
ensemble: { servers: 3, variants: [ZOOKEEPER-1154] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, partition: [[1, 2], [3]], for: 10s }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, write: { through: 1, path: /x, value: '1' } }
breaks: [history consistency, agreement, total order, prefix consistency, primary integrity, restart preserves acknowledged state]
until: 13s
