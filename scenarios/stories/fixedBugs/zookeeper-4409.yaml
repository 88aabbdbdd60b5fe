zablab: 3
title:
  en: The log writer dies with writes in its queue
  zh-CN: 日志写入线程带着队列中的写入终止
asks:
  en: >-
    1 loses its leader while its disk syncs /b, with /c and /d in the queue. Does it still have them after a restart?
  zh-CN: 服务器 1 的磁盘正在同步 /b、队列中还有 /c 和 /d 时，它失去了领导者。重启之后它还有这两个写入吗？
answer:
  en: >-
    No. It had applied both, but its log writer died before it logged them, so it serves without two answered writes.
  zh-CN: 没有。它已经应用了这两个写入，但日志写入线程在记录它们之前就终止了，于是它在缺少两个已应答写入的情况下提供服务。
source: ZOOKEEPER-4409, Learner.closeSockSync, SendAckRequestProcessor.flush
ensemble: { servers: 3, tickTime: 500, release: 3.8.0 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 3, session: kept } }
  - { at: 1.5s, slowDisk: 1, latency: 100ms, operations: [sync] }
  - { at: 2s, write: { path: /b, value: '1', through: 3, session: kept } }
  - { at: 2.02s, write: { path: /c, value: '1', through: 3, session: kept } }
  - { at: 2.04s, write: { path: /d, value: '1', through: 3, session: kept } }
  - { at: 2.06s, reset: [1, 3] }
  - { at: 2.5s, slowDisk: 1, latency: normal }
  - { at: 3s, write: { path: /e, value: '1', through: 3, session: kept } }
  - { at: 4s, restart: 1 }
expect:
  - { answered: all }
  - { value: { at: 1, path: /c, is: null } }
  - { value: { at: 1, path: /d, is: null } }
  - { value: { at: 1, path: /e, is: '1' } }
breaks: [restart preserves acknowledged state, total order, prefix consistency, local primary order, history consistency, contiguity]
until: 6s
