# sync asks no quorum. The followers see their connections to the leader break, and elect at once. The leader counts
# its followers only once a tick, and serves until then.
zablab: 3
title:
  en: A stale read after sync
  zh-CN: sync 之后仍读到过时的数据
asks:
  en: >-
    A partition cuts off the leader, and a new leader commits a write. Can a client of the old leader call sync and
    still read the old value, or are reads after sync linearizable?
  zh-CN: 网络分区隔离了领导者，新领导者提交了一次写入。旧领导者的客户端调用 sync 之后还会读到旧值吗？sync 之后的读是线性一致的吗？
answer:
  en: >-
    It can read stale data: sync asks no quorum, and the old leader answers it alone until it steps down. Only a write
    before the read proves that the server still has a quorum.
  zh-CN: 会读到过时的数据：sync 不询问法定人数，旧领导者在卸任之前独自应答它。只有在读之前做一次写入，才能证明服务器仍有法定人数。
source: CommitProcessor.needCommit, Leader.processSync, Leader.lead; ZooKeeper Internals, Consistency Guarantees
show: { headline: data }
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /config, data: old, by: bob, through: 3 } }
  - { at: 2.5s, reset: [1, 3] }
  - { at: 2.5s, reset: [2, 3] }
  - { at: 2.503s, partition: [[3], [1, 2]] }
  - { at: 3.5s, set: { path: /config, data: new, by: alice, through: 2 } }
  - { at: 3.7s, get: { path: /config, sync: true, by: bob } }
  - at: 3.8s
    expect: { node: { at: 3, path: /config, data: old }, text: { en: 3 still has the old value, zh-CN: 3 仍是旧值 } }
  - { at: 3.8s, expect: { mode: { 2: leader, 3: leader } } }
expect:
  - { node: { at: 2, path: /config, data: new } }
  - { state: { 3: LOOKING } }
until: 4.4s
