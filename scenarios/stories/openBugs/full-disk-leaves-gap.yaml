zablab: 3
title:
  en: A full disk leaves a gap in the log
  zh-CN: 磁盘写满在日志中留下缺口
asks:
  en: The disk of 1 is full for 50 ms, while it applies two writes. Can it start again later?
  zh-CN: 服务器 1 的磁盘写满了 50 毫秒，其间它应用了两次写入。之后它还能重新启动吗？
answer:
  en: >-
    No. The second write stays in its memory and is never logged, so its log has a gap, and it refuses to start.
  zh-CN: 不能。第二次写入留在内存里，从未写入日志，于是日志出现缺口，它拒绝启动。
source: ZOOKEEPER-4882, SyncRequestProcessor.shutdown
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ZOOKEEPER-4882] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: '1', session: kept } }
  - { at: 1.5s, slowDisk: 1, latency: 20ms, operations: [append], for: 600ms }
  - { at: 2s, fillDisk: 1, for: 50ms }
  - { at: 2s, write: { through: 3, path: /x, value: '1', session: kept } }
  - { at: 2.01s, write: { through: 3, path: /y, value: '1', session: kept } }
  - { at: 3s, write: { through: 3, path: /b, value: '1', session: kept } }
  - { at: 4s, restart: 1 }
expect:
  - { state: { 1: down } }
breaks: [restart preserves acknowledged state, history is synced before the ACK of NEWLEADER]
until: 5s
