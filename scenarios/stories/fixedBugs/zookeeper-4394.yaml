zablab: 3
title:
  en: A COMMIT finds no proposal
  zh-CN: COMMIT 找不到提案
asks:
  en: 1 synchronises while 1.1 is proposed. Its COMMIT arrives between NEWLEADER and UPTODATE. Does 1 apply it?
  zh-CN: 服务器 1 同步期间，1.1 被提议。它的 COMMIT 在 NEWLEADER 与 UPTODATE 之间到达。1 会应用它吗？
answer:
  en: No. 1 has logged the proposal and forgotten it, so it leaves its leader and must synchronise again.
  zh-CN: 不会。1 把提案写入日志后就忘了它，于是离开领导者，只好重新同步。
source: ZOOKEEPER-4394
bugs: fixed
ensemble: { servers: 3, variants: [ZOOKEEPER-4394] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 1ms
steps:
  - { at: 0s, start: all }
  - { at: 0s, cut: [1, 3], for: 2s }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
breaks: [no protocol violation]
until: 2.5s
