zablab: 3
title:
  en: A leader without a log keeps leading
  zh-CN: 写不了日志的领导者仍在领导
asks:
  en: The leader fails to append to its log, once. Does it step down?
  zh-CN: 领导者追加日志失败了一次。它会卸任吗？
answer:
  en: No. It keeps leading, and the write 1.3 is never committed or answered.
  zh-CN: 不会。它继续领导，写入 1.3 始终没有提交，也没有应答。
source: ZOOKEEPER-2247
ensemble: { servers: 1, variants: [ZOOKEEPER-2247], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, write: { path: /x, value: 1, through: 1, session: kept } }
  - { at: 2s, failDisk: 1, operations: [append], failures: 1 }
breaks: [a request is answered]
until: 743s
