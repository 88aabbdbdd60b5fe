# The client cannot know that it has lost its lock while it is paused: whatever it does before it hears so, it does
# without the lock.
zablab: 3
title:
  en: A client wakes up without its session
  zh-CN: 客户端醒来时已失去会话
asks:
  en: >-
    A client holds a lock and stops for 10 s, as in a long garbage collection. Does it still hold the lock when it
    resumes?
  zh-CN: 客户端持有锁，却停顿了 10 秒，例如长时间的垃圾回收。恢复运行时，它还持有锁吗？
answer:
  en: >-
    No: the leader heard nothing from it and ended its session, and bob has the lock now. The client learns this only
    when it connects again, so until then it may wrongly believe that it holds the lock.
  zh-CN: 不再持有：领导者收不到它的消息，便结束了会话，锁现在属于 bob。客户端重新连接时才得知这一点，在那之前它会误以为自己仍持有锁。
source: ClientCnxn.SendThread.run, ZooKeeperServer.reopenSession
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, ephemeral: true, by: alice, through: 1 } }
  - { at: 3s, pauseClient: { by: alice }, for: 10s }
  - { at: 10s, create: { path: /lock, ephemeral: true, by: bob, through: 2 } }
  - at: 12.9s
    expect:
      node: { path: /lock }
      text: { en: 'bob has the lock, and alice does not know it', zh-CN: 锁在 bob 手中，而 alice 还不知道 }
expect:
  - { session: { alice: expired, bob: connected } }
until: 17s
