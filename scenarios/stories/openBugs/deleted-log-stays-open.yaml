zablab: 3
title:
  en: A server writes to a deleted log
  zh-CN: 服务器写入已删除的日志
asks:
  en: The disk of 3 fails just when it begins its first log file. Later 2 and 3 acknowledge a write, and restart. Is the write still there?
  zh-CN: 服务器 3 刚开始写第一个日志文件时，磁盘出了故障。之后 2 和 3 确认了一次写入，然后重启。这次写入还在吗？
answer:
  en: >-
    Only on 2. Server 3 has deleted its empty log file, and has written to that file ever since. It starts without any
    transaction, so with 1 as its only partner, the write is lost.
  zh-CN: 只在 2 上。服务器 3 删除了空的日志文件，此后却一直写入该文件。它启动时没有任何事务，所以只剩 1 与它作伴时，这次写入就丢失了。
source: FileTxnLog.append, FileTxnLog.FileTxnIterator.goToNextLog of 3.9.5
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [deleted-log-stays-open] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, fillDisk: 3, for: 100ms }
  - { at: 2s, write: { through: 1, path: /a, value: '1' }, optional: true }
  - { at: 5s, kill: 1 }
  - { at: 7s, write: { through: 2, path: /x, value: '1', client: 2 } }
  - { at: 8s, kill: [2, 3] }
  - { at: 9s, start: [1, 3] }
breaks:
  - proposals are synced before their ACK
  - committed is on a quorum of disks
  - restart preserves acknowledged state
  - nothing answered is lost
  - leader completeness
  - contiguity
until: 12s
