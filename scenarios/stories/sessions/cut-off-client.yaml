zablab: 3
title:
  en: A client is cut off for longer than its session
  zh-CN: 客户端被隔离的时间超过会话超时
asks:
  en: >-
    A partition keeps a client from all servers for longer than its session timeout. It sees only Disconnected. Has
    its session expired, and when is it told?
  zh-CN: 网络分区使客户端连不上任何服务器，时间超过会话超时。它只看到 Disconnected。会话过期了吗？它何时得知？
answer:
  en: >-
    The leader expires it after the timeout and deletes its ephemeral znodes, but the client learns this only when it
    reaches a server again. So treat a lock as unsafe from Disconnected on. From 3.9.3 on, the Java client expires
    itself after 4/3 of the timeout. Its znodes may still exist then (see ephemeral-after-expiry).
  zh-CN: 领导者在超时后使会话过期并删除其临时节点，但客户端要再次连上服务器才会得知。因此从 Disconnected 起就应认为锁不再可靠。从 3.9.3 起，Java 客户端在超时的 4/3 之后自行宣布过期。客户端得知过期时，节点也可能还在（ephemeral-after-expiry）。
source: SessionTrackerImpl.run; ClientCnxn.SendThread.run; ZOOKEEPER-4508
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /lock, ephemeral: true, by: alice } }
  - { at: 2s, isolate: alice, for: 12s }
  - { at: 13s, expect: { node: { path: /lock, at: running, exists: false } } }
expect:
  - { session: { alice: expired } }
until: 20s
