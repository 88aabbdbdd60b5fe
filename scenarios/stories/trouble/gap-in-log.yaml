zablab: 3
title:
  en: A gap in the transaction log
  zh-CN: 事务日志中有缺口
asks:
  en: A log lacks transactions in its middle, as after a deleted file. Is it noticed?
  zh-CN: 日志中间缺少事务，就像某个文件被删除那样。这会被察觉吗？
answer:
  en: >-
    Before 3.9.4, no: the server starts and serves without them, and the leader goes only by its last zxid. Later releases
    refuse to start. Empty its data directory, so that it gets a snapshot.
  zh-CN: 在 3.9.4 之前都不会：它照常启动，缺着这些事务提供服务，而领导者只看它最后的 zxid。之后的版本会拒绝启动。请清空它的数据目录，让它得到一份快照。
source: FileTxnSnapLog.fastForwardFromEdits; LearnerHandler.syncFollower; ZOOKEEPER-4925
ensemble: { servers: 3, tickTime: 500, release: 3.8.0 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 3 } }
  - { at: 1.5s, slowDisk: 1, latency: 20ms, operations: [append], for: 600ms }
  - { at: 2s, fillDisk: 1, for: 50ms }
  - { at: 2s, write: { through: 3, path: /x, value: '1', session: kept } }
  - { at: 2.01s, write: { through: 3, path: /y, value: '1', session: kept } }
  - { at: 3s, write: { through: 3, path: /z, value: '1', session: kept } }
  - { at: 4s, restart: 1 }
  - { at: 4.5s, exists: { path: /y, through: 1, by: alice } }
expect:
  - { mode: { 1: follower } }
  - { value: { at: 1, path: /y, is: null } }
breaks:
  - equal trees
  - nothing answered is lost
  - contiguity
  - restart preserves acknowledged state
  - total order
  - prefix consistency
  - local primary order
  - history consistency
until: 5s
