zablab: 3
title:
  en: Read-only mode
  zh-CN: 只读模式
asks:
  en: A server with readonlymode.enabled loses its quorum. Which clients can still read from it?
  zh-CN: 一台开启了 readonlymode.enabled 的服务器失去了法定人数。哪些客户端还能从它读取？
answer:
  en: >-
    Only those that ask for it (canBeReadOnly): alice does, and bob is refused. Reads may be stale, and writes fail
    with NOTREADONLY. The mode is off by default, and in current releases it also needs localSessionsEnabled.
  zh-CN: 只有主动要求只读的客户端（canBeReadOnly）：alice 要求了，bob 则被拒绝。读到的数据可能过时，写入以 NOTREADONLY 失败。该模式默认关闭，在当前版本中还需要 localSessionsEnabled。
source: ZooKeeperServer.processConnectRequest; ReadOnlyRequestProcessor.run
bugs: fixed
ensemble: { servers: 3, readOnlyMode: true, localSessionsEnabled: true }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 1, client: 3 } }
  - { at: 2s, kill: [2, 3] }
  - { at: 5s, get: { path: /x, by: alice, through: 1 } }
  - { at: 5.5s, set: { path: /x, data: '2', by: alice }, error: NOTREADONLY }
  - { at: 6s, get: { path: /x, by: bob, through: 1, readOnly: false }, optional: true }
expect:
  - { established: none }
  - { value: { at: 1, path: /x, is: '1' } }
until: 6.5s
