# An acknowledgement is not a promise that a transaction is kept: a quorum of them is.
zablab: 3
title:
  en: 'A follower has too much: TRUNC'
  zh-CN: 跟随者多出事务：TRUNC
asks:
  en: >-
    5 and 1 have 1.3 on disk, two of five, and 1 has even acknowledged it. They crash, and the others continue. What
    does 1 get when it comes back?
  zh-CN: 5 和 1 的磁盘上有 1.3，五台中的两台，1 甚至已经确认。它们崩溃之后，其余服务器继续工作。1 归来时会得到什么指示？
answer:
  en: >-
    1 must cut 1.3 from its log (TRUNC). Two of five is not a quorum, so 1.3 was never committed, and the others
    elected 4 without it.
  zh-CN: 1 必须把 1.3 从日志中截去（TRUNC）。五台中的两台不构成法定人数，1.3 从未提交，其余服务器在没有它的情况下选出了 4。
source: >-
  LearnerHandler.syncFollower: peerLastZxid above maxCommittedLog; Learner.syncWithLeader, ZKDatabase.truncateLog
show: { headline: data }
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 5, session: kept } }
  # 5 and 1 still see each other, and so do 1 and all the others.
  - { after: clientAnswered by 1, wait: 100ms, partition: [[1, 5], [1, 2, 3, 4]] }
  - { then: 100ms, write: { path: /second, value: '2', through: 5, session: kept } }
  - after: ackCounted by 5 with learner 1, zxid 1.3
    wait: 50ms
    expect:
      unanswered: [/second]
      text:
        en: '5 has the ACK of 1: with its own that is two of five, one too few to commit 1.3'
        zh-CN: 5 收到了 1 的 ACK：连同自己共五台中的两台，还差一台才能提交 1.3
  - { then: 0s, powerOff: [1, 5], unsynced: lost }
  - after: leaderEstablished by 4
    wait: 1s
    expect:
      log: { 1: '1.3', 2: '1.2', 3: '1.2', 4: '1.2', 5: '1.3' }
      text:
        en: 5 and 1 have 1.3 on their disks; the logs of all others end at 1.2
        zh-CN: 5 和 1 的磁盘上有 1.3；其余服务器的日志到 1.2 为止
  - { then: 0s, start: 1 }
expect:
  - { established: 4 }
  - { followers: [1, 2, 3] }
  - { epoch: { running: 2 } }
  - { sync: { learner: 1, mode: TRUNC, rule: peerAhead } }
  - { reached: [history truncated, a proposal is lost] }
  - { log: { running: '1.2' } }
  - { value: { at: running, path: /first, is: '1' } }
  - { value: { at: running, path: /second, is: null } }
  - { unanswered: [/second] }
until: 20s
