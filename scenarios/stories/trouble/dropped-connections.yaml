zablab: 3
title:
  en: The network drops established connections
  zh-CN: 网络丢弃已建立的连接
asks:
  en: >-
    The leader logs "Read timed out" and GOODBYE for its followers, and an election follows. Did it close idle
    connections?
  zh-CN: 领导者为它的跟随者记录了“Read timed out”和 GOODBYE，随后发生选举。是它关闭了空闲的连接吗？
answer:
  en: >-
    No, they are never idle: it pings twice in each tick. The lines mean that nothing arrived for syncLimit ×
    tickTime. If no server was paused or slow, the network drops packets, as this firewall does; longer timeouts do
    not cure that.
  zh-CN: 不是，这些连接从不空闲：它每个 tick 发两次 ping。这些日志表示在 syncLimit × tickTime 内什么都没收到。如果没有服务器暂停或变慢，就是网络在丢包，像这里的防火墙一样；加长超时治不了它。
source: Leader.lead; LearnerHandler.run
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, forget: [1, 3] }
  - { at: 5s, forget: [2, 3] }
  - { at: 14s, expect: { epoch: { running: 1 } } }
expect:
  - { established: any }
until: 20s
