zablab: 3
title:
  en: An empty log file stops a server
  zh-CN: 空的日志文件使服务器停摆
asks:
  en: The disk of 1 is full for 100 ms, just as it opens a new log file. Does it come back?
  zh-CN: 服务器 1 正要打开新的日志文件时，磁盘写满了 100 毫秒。它还能恢复吗？
answer:
  en: >-
    No. The file stays empty, so 1 cannot read its log, and refuses to start although there is space again. Delete
    that file, which has no transaction; the others serve while they have a quorum.
  zh-CN: 不能。该文件一直是空的，所以 1 无法读取日志；即使又有了空间，它也拒绝启动。请删除该文件，其中没有任何事务；其他服务器只要有法定人数就照常服务。
source: ZOOKEEPER-2332, FileTxnLog.FileTxnIterator.goToNextLog
ensemble: { servers: 3, tickTime: 500, release: 3.8.0 }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, fillDisk: 1, for: 100ms }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, restart: 1 }
expect:
  - { state: { 1: down } }
until: 4s
