zablab: 3
title:
  en: A slow fsync
  zh-CN: fsync 很慢
asks:
  en: >-
    The disks of both followers take seconds for an fsync. The network is fine: why is there an election?
  zh-CN: 两个跟随者的磁盘做一次 fsync 要好几秒。网络正常，为什么会发生选举？
answer:
  en: >-
    A write waits for the fsync of a quorum, and the leader drops a follower that does not acknowledge it within
    syncLimit × tickTime. Without a quorum it steps down. Give the log a disk of its own (dataLogDir), or raise
    syncLimit.
  zh-CN: 写入要等法定人数的服务器完成 fsync；跟随者在 syncLimit × tickTime 之内没有确认，领导者就断开它。失去法定人数后领导者卸任。请给日志单独一块磁盘（dataLogDir），或者调大 syncLimit。
source: LearnerHandler.SyncLimitCheck; FileTxnLog.commit
bugs: fixed
ensemble: { servers: 3, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 3 } }
  - { at: 2s, slowDisk: [1, 2], latency: 4s, operations: [sync], for: 1s }
  - { at: 2s, write: { path: /x, value: '1', through: 3, session: kept } }
expect:
  - { unanswered: [/x] }
  - { epoch: { running: 2 } }
until: 9s
