# The main thread of a follower waits in a write to its leader. Only that thread could notice the loss of the leader.
zablab: 3
title:
  en: A follower hangs, and believes that it follows
  zh-CN: 跟随者卡住，却自认为仍在跟随
asks:
  en: >-
    The main thread of follower 1 is stuck in a write to its leader (ZOOKEEPER-4074). Does it notice that the leader
    drops it, and what do its clients read?
  zh-CN: 跟随者 1 的主线程卡在向领导者的一次写操作里（ZOOKEEPER-4074）。它会发现自己被领导者断开吗？它的客户端会读到什么？
answer:
  en: >-
    No: the leader drops it after syncLimit, but 1 stays FOLLOWING and keeps its old data, so reads there are stale. It
    joins again once the thread continues.
  zh-CN: 不会：领导者在 syncLimit 之后断开它，但它仍是 FOLLOWING，数据停留在过去，所以在它上面读到的是旧数据。线程继续运行之后，它才重新加入。
source: Follower.followLeader; Learner.writePacket; ZOOKEEPER-4074
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, data: old, by: alice, through: 1, timeout: 40s } }
  - { at: 2s, hang: 1, thread: main, for: 20s }
  - { at: 3s, set: { path: /x, data: new, by: bob, through: 2 } }
  - { at: 20s, get: { path: /x, by: alice } }
  - { at: 21s, expect: { state: { 1: FOLLOWING } } }
  - { at: 21s, expect: { value: { at: 1, path: /x, is: old } } }
expect:
  - { value: { at: 1, path: /x, is: new } }
until: 24s
