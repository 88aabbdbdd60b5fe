# Sessions are part of the data tree, so every new leader knows them. It gives each its whole timeout again.
zablab: 3
title:
  en: A session survives its leader
  zh-CN: 会话在领导者崩溃后继续
asks:
  en: The leader crashes while a client holds a lock. Who keeps the session alive during the election?
  zh-CN: 客户端持有锁时领导者崩溃。选举期间由谁维持会话？
answer:
  en: >-
    The new leader does: all servers know the session, and each new leader gives it its whole timeout again. So the
    lock is still there.
  zh-CN: 新的领导者：所有服务器都知道这个会话，每位新领导者都让它的超时重新开始计算。所以锁仍然在。
source: LeaderZooKeeperServer.createSessionTracker, SessionTrackerImpl
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, ephemeral: true, by: alice, through: 1 } }
  - { at: 3s, kill: 3 }
expect:
  - { established: 2 }
  - { session: { alice: connected } }
  - { node: { path: /lock } }
until: 14s
