zablab: 3
title:
  en: The clients of the majority lose their connections, too
  zh-CN: 多数派一侧的客户端也会断开
asks:
  en: >-
    A partition leaves the leader in the minority. Why do clients on the majority side lose their connections, and do
    they keep their sessions?
  zh-CN: 网络分区使领导者留在少数派。为什么多数派一侧的客户端也会断开？它们的会话还在吗？
answer:
  en: >-
    A follower closes all its clients when it loses its leader, here after syncLimit × tickTime, and serves again
    after the election. However long that takes, the new leader gives each session its whole timeout again; only a
    client with a timer of its own may give up before.
  zh-CN: 跟随者失去领导者时（这里是在 syncLimit × tickTime 之后）会断开所有客户端，选举结束后才恢复服务。无论这要多久，新领导者都会重新给每个会话完整的超时时间；只有自带计时器的客户端可能提前放弃。
source: Follower.followLeader; Learner.shutdown; ZooKeeperServer.createSessionTracker
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, ephemeral: true, by: alice, through: 1, timeout: 20s } }
  - { at: 2s, partition: [[1, 2], [3]] }
expect:
  - { established: 2 }
  - { session: { alice: connected } }
  - { node: { path: /a, at: 2, exists: true } }
until: 30s
