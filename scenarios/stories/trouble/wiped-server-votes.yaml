zablab: 3
title:
  en: A wiped server votes
  zh-CN: 被清空的服务器参与投票
asks:
  en: >-
    1 and 3 have a write that 2 missed. 3 is down, and 1 returns with an empty disk. Can one lost disk lose a
    committed write?
  zh-CN: 1 和 3 有一次 2 错过的写入。3 宕机，1 换上空盘后回来。丢一块磁盘会丢失已提交的写入吗？
answer:
  en: >-
    Yes: 1 has forgotten what it acknowledged, and forms a quorum with 2, which never had it. Wipe or replace a server
    only while the others have a leader, and let it catch up first.
  zh-CN: 会：1 忘记了自己确认过的内容，又与从未有过这次写入的 2 构成法定人数。只应在其他服务器有领导者时清空或更换一台服务器，并先让它追上进度。
source: FileTxnSnapLog.restore; ZOOKEEPER-261
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: 2 }
  - { at: 2s, write: { path: /x, value: '1', through: 3 } }
  - { at: 3s, kill: [1, 3] }
  - { at: 3s, loseDisk: 1 }
  - { at: 4s, start: [1, 2] }
expect:
  - { established: 2 }
  - { value: { at: running, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 6s
