# The new server asks the leader whether the session is open (REVALIDATE). From then on it is this server's: what
# still comes from the old one is refused.
zablab: 3
title:
  en: A session moves to another server
  zh-CN: 会话转移到另一台服务器
asks:
  en: The server of a client crashes. What becomes of its session, its lock and its watch?
  zh-CN: 客户端所连的服务器崩溃。它的会话、锁和监视会怎样？
answer:
  en: >-
    All three survive: the client connects to server 2 and continues the same session there. A lost connection does
    not delete the lock; only the end of the session does.
  zh-CN: 三者都保留：客户端连接到服务器 2，继续同一个会话。连接断开不会删除锁，会话结束才会。
source: Learner.validateSession, Leader.revalidateSession, ClientCnxn.SendThread.primeConnection
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, ephemeral: true, by: alice, through: 1 } }
  - { at: 2.2s, create: { path: /config, data: old, by: alice } }
  - { at: 2.4s, get: { path: /config, watch: true, by: alice } }
  - { at: 3s, kill: 1 }
  - { at: 7s, set: { path: /config, data: new, by: bob, through: 2 } }
expect:
  - { session: { alice: connected } }
  - { node: { path: /lock } }
until: 9s
