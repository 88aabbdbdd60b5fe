# The timeout runs from the last thing that the leader has heard of the session; it expires sessions at full ticks.
zablab: 3
title:
  en: A client with a lock dies
  zh-CN: 持锁的客户端死亡
asks:
  en: A client holds a lock and dies. How long does the lock outlive it, and who removes it?
  zh-CN: 客户端持有锁时死亡。锁还会存在多久？由谁删除？
answer:
  en: >-
    The lock outlives the client by about its session timeout. The leader then ends the session, and that deletes its
    ephemeral znodes.
  zh-CN: 锁在客户端死后大约再保留一个会话超时。随后领导者结束会话，会话的临时节点随之删除。
source: SessionTrackerImpl.run, ExpiryQueue.update, DataTree.killSession
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, ephemeral: true, by: alice, through: 1 } }
  - { at: 2.5s, get: { path: /lock, watch: true, by: bob, through: 2 } }
  - { at: 3s, killClient: { by: alice } }
  - at: 6s
    expect: { node: { path: /lock }, text: { en: the lock is still there after 3 s, zh-CN: 3 秒后锁仍在 } }
  - { at: 9s, create: { path: /lock, ephemeral: true, by: bob } }
expect:
  - { session: { alice: expired, bob: connected } }
  - { node: { path: /lock } }
until: 10s
