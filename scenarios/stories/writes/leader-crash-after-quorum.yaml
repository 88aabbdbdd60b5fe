# The counterpart of leader-crash-before-quorum: one disk more, and the write must survive.
zablab: 3
title:
  en: The leader crashes after a quorum has the write
  zh-CN: 法定人数已记下写入，领导者崩溃
asks:
  en: >-
    3 and 1 have logged a write; 2 has never heard of it. The leader crashes before any COMMIT leaves it. What becomes
    of the write?
  zh-CN: 3 和 1 记下了一次写入，2 从未听说过它。COMMIT 还没有发出，领导者就崩溃了。这次写入会怎样？
answer:
  en: >-
    It survives: 1 has it on disk, and its longer log makes 1 the next leader. The client got no answer, and its write
    was done all the same.
  zh-CN: 它保留下来：1 的磁盘上有它，而较长的日志使 1 成为下一任领导者。客户端没有得到应答，写入却已经完成。
source: 'DSN 2011, Phases 1 and 2: the initial history; Leader.tryToCommit; FastLeaderElection.totalOrderPredicate'
show: { headline: data }
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 3, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, cut: [3, 2] }
  - { then: 100ms, write: { path: /second, value: '2', through: 3, session: kept } }
  - after: committed by 3 with zxid 1.3
    expect:
      log: { 1: '1.3', 2: '1.2', 3: '1.3' }
      text:
        en: '1.3 is on the disks of 3 and 1, a quorum: it is committed, and so far only 3 knows'
        zh-CN: 1.3 在 3 和 1 上都已落盘，达到法定人数：它已提交，而此刻只有 3 知道
  - { then: 0s, powerOff: 3, unsynced: lost }
expect:
  - established: 1
    text:
      en: '1 leads, although 2 has the larger id: every quorum has 3 or 1 in it, and the longer log wins'
      zh-CN: 1 是领导者，尽管 2 的编号更大：任何法定人数都含有 3 或 1，而日志较长者胜出
  - { followers: [2] }
  - { state: { 3: down } }
  - { epoch: { running: 2 } }
  - { sync: { learner: 2, mode: DIFF, rule: inCommittedLog } }
  - { log: { running: '1.3' } }
  - { value: { at: running, path: /second, is: '2' } }
  - unanswered: [/second]
    text:
      en: 'the client never got an answer: that alone does not tell it what became of its write'
      zh-CN: 客户端没有得到应答：仅凭这一点，无从知道写入的结果
until: 20s
