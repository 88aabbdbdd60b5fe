zablab: 1
title:
  en: A discarded transaction comes back
  zh-CN: 被丢弃的事务重新出现
asks:
  en: Only the old leader, 3, has logged 1.4, and a SNAP replaces its state. Later it leads again. Is 1.4 gone?
  zh-CN: 只有旧领导者 3 记录了 1.4，随后一次 SNAP 替换了它的状态。后来它再次成为领导者。1.4 消失了吗？
answer:
  en: Only from its memory. 3 reads 1.4 from its log on disk and sends it to 4 as committed, although it never was.
  zh-CN: 只是从内存中消失了。3 从磁盘日志中读出 1.4，当作已提交的事务发给 4，而它从未提交过。
source: ZOOKEEPER-2832, ZOOKEEPER-2846, Learner.syncWithLeader
ensemble: { servers: 4, observers: [4], tickTime: 200, variants: [snap-keeps-log] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, kill: 4, for: 7s }
  - { at: 2s, partition: [[3], [1, 2, 4]], for: 5s }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 4s, restart: 2 }
  - { at: 8s, write: { through: 2, path: /x, value: '1' } }
  - { at: 9s, kill: 2 }
breaks: [history consistency, agreement, total order, prefix consistency, primary integrity, restart equals memory]
until: 9.5s
