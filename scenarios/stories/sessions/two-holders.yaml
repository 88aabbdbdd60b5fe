# alice's process has two sessions: one for the lock, and a longer one with which it writes the report, as it would to
# any other store.
zablab: 3
title:
  en: Two clients believe that they have the lock
  zh-CN: 两个客户端都以为自己持有锁
asks:
  en: >-
    alice has a lock and is paused for 10 s. bob gets the lock and writes. Then alice resumes and writes, too. What
    prevents it?
  zh-CN: alice 持有锁，停顿了 10 秒。bob 得到锁并写入。随后 alice 恢复，也去写入。什么能阻止它？
answer:
  en: >-
    Nothing prevents her first write, and what bob wrote is lost. Her second write checks in the same transaction that
    the znode of her lock exists, and fails.
  zh-CN: 她的第一次写入无法阻止，bob 写的内容丢失了。她的第二次写入在同一事务中检查自己的锁 znode 是否存在，于是失败。
source: 'ZooKeeper Recipes and Solutions: Locks; PrepRequestProcessor.pRequest2Txn (check)'
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /report, data: empty, by: bob, through: 2 } }
  - { at: 2.2s, create: { path: /lock, by: bob } }
  - { at: 2.4s, create: { path: /lock/alice, ephemeral: true, by: alice, through: 1 } }
  - { at: 2.6s, get: { path: /report, by: alice-writes, through: 1, timeout: 40s } }
  - { at: 3s, pauseClient: { by: alice }, for: 10s }
  - { at: 3s, pauseClient: { by: alice-writes }, for: 10s, optional: true }
  - { at: 10s, create: { path: /lock/bob, ephemeral: true, by: bob } }
  - { at: 11s, set: { path: /report, data: by bob, by: bob } }
  - { at: 13.1s, set: { path: /report, data: by alice, by: alice-writes } }
  - at: 14s
    expect:
      node: { path: /report, data: by alice }
      text: { en: what bob wrote is lost, zh-CN: bob 写的内容丢失了 }
  - { at: 14.5s, set: { path: /report, data: by bob again, by: bob } }
  - at: 15s
    multi: { by: alice-writes, parts: [{ check: { path: /lock/alice } }, { set: { path: /report, data: by alice } }] }
    error: NONODE
expect:
  - { node: { path: /report, data: by bob again } }
until: 17s
