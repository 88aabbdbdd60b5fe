zablab: 3
title:
  en: A discarded transaction comes back
  zh-CN: 被丢弃的事务重新出现
asks:
  en: >-
    Only the old leader, 3, has logged /ghost, and a SNAP replaces its state. Later it leads again. Is /ghost gone?
  zh-CN: 只有旧领导者 3 记录了 /ghost，随后一次 SNAP 替换了它的状态。后来它再次成为领导者。/ghost 消失了吗？
answer:
  en: >-
    Only from its memory. 3 reads it from its log on disk and sends it to 4, which then shows a znode that was never
    committed.
  zh-CN: 只是从内存中消失了。3 从磁盘日志中读出它并发给 4，于是 4 上出现了一个从未提交的 znode。
source: ZOOKEEPER-2832, ZOOKEEPER-2846, Learner.syncWithLeader
bugs: fixed
ensemble: { servers: 4, observers: [4], tickTime: 500, variants: [snap-keeps-log] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: '1', session: kept } }
  - { at: 2s, kill: 4 }
  - { at: 2s, partition: [[3], [1, 2, 4]] }
  - { at: 2s, write: { through: 3, path: /ghost, value: '1', session: kept } }
  - { at: 6s, restart: 2 }
  - { at: 8s, heal: all }
  - { at: 10s, write: { through: 2, path: /b, value: '1', client: 2 } }
  - { at: 11s, kill: 2 }
  - { at: 12s, start: 4 }
expect:
  - { value: { at: 4, path: /ghost, is: '1' } }
  - { value: { at: 3, path: /ghost, is: null } }
breaks: [agreement, total order, prefix consistency, primary integrity, history consistency, restart preserves acknowledged state]
until: 14s
