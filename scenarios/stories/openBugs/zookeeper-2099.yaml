zablab: 1
title:
  en: A DIFF from disk skips a gap
  zh-CN: 取自磁盘的 DIFF 跳过了缺口
asks:
  en: >-
    3 has caught up by SNAP, so its log has a gap. Later it leads, and observer 4 is from before the gap. What does 4
    get?
  zh-CN: 服务器 3 曾靠 SNAP 追上进度，所以日志里有缺口。后来它成为领导者，而观察者 4 还停在缺口之前。4 会收到什么？
answer:
  en: A DIFF from that log. 4 goes from 1.3 to 3.1, and never gets the transactions between them.
  zh-CN: 取自该日志的 DIFF。4 从 1.3 直接到了 3.1，始终得不到两者之间的事务。
source: ZOOKEEPER-2099, LearnerHandler.syncFollower
ensemble: { servers: 4, observers: [4], tickTime: 200, variants: [ZOOKEEPER-2099] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 500ms, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, partition: [[2, 1], [3, 4]] }
  - { at: 1s, restart: 2 }
  - { at: 2.2s, write: { through: 1, path: /x, value: '1' } }
  - { at: 3s, partition: [[4], [1, 2, 3]] }
  - { at: 3s, restart: 2 }
  - { at: 4s, write: { through: 2, path: /x, value: '1' } }
  - { at: 5s, partition: [[2], [1, 3, 4]] }
decisions:
  - '1→2 dial quorum #1: 2ms'
breaks: [total order, prefix consistency, history consistency, restart equals memory]
until: 7s
