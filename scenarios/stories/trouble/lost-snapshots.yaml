# The snapshots are gone, and the log is there. Since 3.5.3 the server does not trust that.
zablab: 3
title:
  en: The snapshots are lost
  zh-CN: 快照丢失
asks:
  en: >-
    The snapshot files in the dataDir of 1 are deleted, and its log stays. Why does it not start, and how does it get
    its data back?
  zh-CN: 1 的 dataDir 中的快照文件被删除，日志还在。它为什么无法启动？数据怎样回来？
answer:
  en: >-
    It exits with "No snapshot found, but there are log entries", unless snapshot.trust.empty is set. With an empty
    disk it starts, and the leader sends it everything. In 3.5.6 that setting also skips the log, so the znodes are
    missing: use 3.5.7 or later on a copy of the old files (ZOOKEEPER-3644).
  zh-CN: 除非设置了 snapshot.trust.empty，它会报“No snapshot found, but there are log entries”并退出。清空磁盘后它能启动，领导者会把全部数据发给它。在 3.5.6 中该设置还会跳过日志，节点因此缺失：请用 3.5.7 或更新的版本加载旧文件的副本（ZOOKEEPER-3644）。
source: FileTxnSnapLog.restore; ZOOKEEPER-2325; ZOOKEEPER-3056
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 2 } }
  - { at: 2s, loseDisk: 1, part: snapshots }
  - { at: 3s, expect: { state: { 1: down } } }
  - { at: 3s, loseDisk: 1 }
  - { at: 3s, start: 1 }
expect:
  - { value: { at: 1, path: /x, is: '1' } }
until: 5s
