zablab: 3
title:
  en: A DIFF from disk has a discarded transaction
  zh-CN: 取自磁盘的 DIFF 含有已丢弃的事务
asks:
  en: Only 3 has logged 1.4, and a SNAP replaces its state. Later it leads 1, which is at 1.3. What does it send?
  zh-CN: 只有 3 记录了 1.4，随后一次 SNAP 替换了它的状态。后来它领导停在 1.3 的 1。它发送什么？
answer:
  en: A DIFF from its log on disk, which ends before the snapshot. So 1 gets 1.4, which was never committed.
  zh-CN: 取自磁盘日志的 DIFF，而该日志止于快照之前。于是 1 得到了从未提交的 1.4。
source: ZOOKEEPER-2418
ensemble: { servers: 3, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 100us
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, partition: [[3], [1, 2]] }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 14s, partition: [[1], [2, 3]] }
  - { after: connectFailed by 3, restart: 2 }
  - { after: learnerReady by 3, kill: 2 }
  - { at: 34s, write: { through: 3, path: /x, value: '1' } }
  - { at: 32s, heal: all }
breaks:
  - history consistency
  - agreement
  - prefix consistency
  - primary integrity
  - restart preserves acknowledged state
until: 35s
