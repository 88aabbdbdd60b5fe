zablab: 3
title:
  en: Sessions outlive a restart of all servers
  zh-CN: 会话在全部服务器重启后仍然存在
asks:
  en: >-
    All servers are down for longer than the session timeout, and bob dies meanwhile. What becomes of sessions and
    ephemeral znodes?
  zh-CN: 所有服务器停机的时间超过会话超时，其间 bob 也退出了。会话和临时节点会怎样？
answer:
  en: >-
    They are on disk, and nothing expires without a leader. The new leader gives each session its whole timeout again:
    alice keeps hers, and the znode of bob goes only then. From 3.9.3 on, a Java client gives up by itself after 4/3
    of the timeout.
  zh-CN: 它们保存在磁盘上，而且没有领导者时什么都不会过期。新领导者重新给每个会话完整的超时时间：alice 保住了会话，bob 的节点到那之后才被删除。从 3.9.3 起，Java 客户端在超时的 4/3 之后自行放弃。
source: ZooKeeperServer.createSessionTracker; LeaderSessionTracker; ZOOKEEPER-4508
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, ephemeral: true, by: alice, timeout: 6s } }
  - { at: 1s, create: { path: /b, ephemeral: true, by: bob, timeout: 6s } }
  - { at: 2s, kill: all, for: 10s }
  - { at: 3s, killClient: { by: bob } }
  - { at: 17s, expect: { node: { path: /b, at: running, exists: true } } }
expect:
  - { session: { alice: connected } }
  - { node: { path: /a, at: running, exists: true } }
  - { node: { path: /b, at: running, exists: false } }
until: 22s
