zablab: 3
title:
  en: The quorum is lost for good
  zh-CN: 法定人数永久丢失
asks:
  en: >-
    Two of three servers will never come back. Can reconfig restore the quorum, and does the survivor have all data?
  zh-CN: 三台服务器中有两台再也回不来了。reconfig 能恢复法定人数吗？幸存者有全部数据吗？
answer:
  en: >-
    No: reconfig is a write, and needs a quorum of the old members. Restart the survivors with a list of only
    themselves, then add servers one at a time. Answered writes that only the lost servers had are gone.
  zh-CN: 不能：reconfig 是一次写入，需要旧成员的法定人数。请让幸存者以只含它们自己的列表重启，再逐台添加服务器。只存在于已丢失服务器上的写入即使已应答也会丢失。
source: Leader.tryToCommit; ZooKeeper Dynamic Reconfiguration
ensemble: { servers: 3, reconfigEnabled: true, standaloneEnabled: false }
steps:
  - { at: 0s, start: all }
  - { at: 0.8s, write: { path: /old, value: '1', through: 1 } }
  - { at: 1s, cut: [1, 3] }
  - { at: 1s, write: { path: /x, value: '1', through: 3 } }
  - { at: 2s, kill: [2, 3] }
  - { at: 13s, reconfig: { members: [1], through: 1 }, optional: true }
  - { at: 15s, expect: { established: none } }
  - { at: 15s, restart: 1, members: [1] }
expect:
  - { established: 1 }
  - { value: { at: 1, path: /old, is: '1' } }
  - { value: { at: 1, path: /x, is: null } }
breaks:
  - nothing answered is lost
  - leader completeness
  - contiguity
  - primary integrity
  - restart preserves acknowledged state
  - agreement
  - prefix consistency
until: 19s
