zablab: 3
title:
  en: A DIFF from disk skips a gap
  zh-CN: 取自磁盘的 DIFF 跳过了缺口
asks:
  en: >-
    3 has caught up by SNAP, so its log has a gap. Later it leads, and observer 4 is from before the gap. What does 4
    get?
  zh-CN: 服务器 3 曾靠 SNAP 追上进度，所以日志里有缺口。后来它成为领导者，而观察者 4 还停在缺口之前。4 会收到什么？
answer:
  en: A DIFF from that log. 4 serves clients with /c, and never gets the answered write to /b.
  zh-CN: 取自该日志的 DIFF。4 带着 /c 为客户端提供服务，却始终得不到已应答的 /b 写入。
source: ZOOKEEPER-2099, LearnerHandler.syncFollower
bugs: fixed
ensemble: { servers: 4, observers: [4], tickTime: 500, variants: [ZOOKEEPER-2099] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /a, value: '1' } }
  - { at: 2s, kill: 4 }
  - { at: 2s, partition: [[3], [1, 2, 4]] }
  - { at: 6s, restart: 2 }
  - { at: 8s, write: { through: 1, path: /b, value: '1' } }
  - { at: 9s, restart: 2 }
  - { at: 11s, heal: all }
  - { at: 13s, write: { through: 2, path: /c, value: '1' } }
  - { at: 14s, kill: 2 }
  - { at: 16s, start: 4 }
expect:
  - { answered: all }
  - { value: { at: 4, path: /b, is: null } }
  - { value: { at: 4, path: /c, is: '1' } }
breaks: [total order, prefix consistency, history consistency, restart preserves acknowledged state]
until: 18s
