zablab: 3
title:
  en: TRUNC leaves a transaction behind
  zh-CN: TRUNC 留下了一个事务
asks:
  en: >-
    Only the old leader, 3, has logged 1.1. The new leader tells it to truncate to 1.0, which is in no log. Is 1.1
    removed?
  zh-CN: 只有旧领导者 3 记录了 1.1。新领导者让它截断到 1.0，而任何日志里都没有这个 zxid。1.1 会被删除吗？
answer:
  en: >-
    No. The log is cut after the first record at or beyond 1.0, which is 1.1. So 3 keeps a transaction that its leader
    does not have.
  zh-CN: 不会。日志在第一条不小于 1.0 的记录之后截断，而那条记录正是 1.1。于是 3 保留了领导者没有的事务。
source: FileTxnLog.truncate
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [trunc-keeps-next] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [[3], [1, 2]] }
  - { at: 1.01s, write: { through: 3, path: /x, value: '1' } }
  - { after: ackEpochSent by 2 with leader 1, slowDisk: 2, latency: 1.5s }
  - { after: ackEpochSent by 2 with leader 1, heal: all }
breaks: [history consistency]
until: 8s
