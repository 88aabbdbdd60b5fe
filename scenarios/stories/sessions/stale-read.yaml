# A read is answered from the server's own tree. sync goes to the leader and back on the same connection as the
# commits, so it arrives after them.
zablab: 3
title:
  en: A stale read, and sync
  zh-CN: 过时的读取与 sync
asks:
  en: A write is done, and another client reads the old value. How can it be sure to read the new one?
  zh-CN: 写入已完成，另一个客户端却读到旧值。怎样才能保证读到新值？
answer:
  en: >-
    It calls sync before it reads: a server answers from its own data, and sync waits until it has caught up with its
    leader. The exception is a leader that has been replaced and does not know it yet: see stale-after-sync.
  zh-CN: 先调用 sync，再读取：服务器用自己的数据应答，而 sync 会等到它赶上自己的领导者。例外是领导者已被取代却还不知道：见 stale-after-sync。
source: FollowerZooKeeperServer.sync, Leader.processSync
show: { headline: data }
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /config, data: old, by: alice, through: 2 } }
  - { at: 2.5s, get: { path: /config, by: bob, through: 1 } }
  - { at: 3s, delay: [3, 1], latency: 500ms, ways: one }
  - { at: 3.1s, set: { path: /config, data: new, by: alice } }
  - { at: 3.2s, get: { path: /config, by: bob } }
  - at: 3.3s
    expect: { node: { at: 1, path: /config, data: old }, text: { en: 1 still has the old value, zh-CN: 1 仍是旧值 } }
  - { at: 3.3s, get: { path: /config, sync: true, by: bob } }
expect:
  - { node: { path: /config, data: new } }
until: 6s
