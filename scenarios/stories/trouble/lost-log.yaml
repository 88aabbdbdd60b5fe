# The volume of the log is gone, and the snapshot is old. The server cannot tell that it lacks anything.
zablab: 3
title:
  en: The transaction log is lost
  zh-CN: 事务日志丢失
asks:
  en: >-
    1 and 2 lose their transaction log (dataLogDir), and keep their snapshots. 3, which has everything, is down. Is
    data lost?
  zh-CN: 1 和 2 丢失了事务日志（dataLogDir），快照还在。拥有全部数据的 3 已宕机。数据会丢失吗？
answer:
  en: >-
    Yes: 1 and 2 start from an old snapshot without an error, vote with its zxid and form a quorum. The answered write
    of /x is gone.
  zh-CN: 会：1 和 2 从旧快照启动，不报任何错误，用快照的 zxid 投票并组成法定人数。已应答的 /x 写入就此丢失。
source: FileTxnSnapLog.restore; QuorumPeer.loadDataBase
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
  - { at: 2s, kill: 3 }
  - { at: 2s, loseDisk: [1, 2], part: log }
expect:
  - { epoch: { running: 2 } }
  - { value: { at: 2, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 4s
