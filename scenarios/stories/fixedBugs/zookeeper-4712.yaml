zablab: 3
title:
  en: The log grows after the vote
  zh-CN: 投票之后日志还在增长
asks:
  en: >-
    1 loses its leader while 1.2 waits to be logged, and votes with 1.1. Where does its log end when it follows the
    next leader?
  zh-CN: 服务器 1 失去领导者时，1.2 还在等待写入日志，它以 1.1 投票。跟随下一个领导者时，它的日志止于何处？
answer:
  en: At 1.2, because the old thread has kept writing. The new leader does not have 1.2, and sends an empty DIFF.
  zh-CN: 止于 1.2，因为旧线程还在继续写。新领导者没有 1.2，发来的是空的 DIFF。
source: ZOOKEEPER-4712, ZOOKEEPER-4541
bugs: fixed
ensemble: { servers: 3, counterMax: 2, variants: [ZOOKEEPER-4712] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 20s, write: { path: /a, value: '1', through: 3, count: 2, window: 2 } }
decisions:
  - 'queue 3 prep #2: 200us'
  - 'queue 3 prep #3: 300us'
  - 'queue 3 toLearner→2 #25: 200us'
  - '3→1 PROPOSAL #2: 1.2ms'
breaks: [history consistency]
until: 21s
