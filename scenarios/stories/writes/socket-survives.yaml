# What was sent was sent: a socket outlives the process at its other end.
zablab: 3
title:
  en: Proposals survive in a socket
  zh-CN: 提案在套接字中幸存
asks:
  en: >-
    1 is stopped, 2 is down. 3 proposes three writes and dies: they are on its disk alone, and in the socket of 1. Are
    they lost?
  zh-CN: 1 被暂停，2 已停机。3 提出三个写入后崩溃：它们只在 3 的磁盘上，以及 1 的套接字里。它们会丢失吗？
answer:
  en: >-
    No: they had reached the socket of 1, which reads and logs them after 3 is dead. That makes its log the longest,
    so 1 leads and keeps all three writes.
  zh-CN: 没有丢失：它们已经到达 1 的套接字，3 死后 1 仍会读出并记入日志。于是 1 的日志最长，它成为领导者，三次写入都保留下来。
source: >-
  Follower.processPacket, LearnerZooKeeperServer.shutdown, ZKDatabase.fastForwardDataBase (ZOOKEEPER-2845,
  ZOOKEEPER-4712)
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 3, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, pause: 1 }
  - { then: 0s, kill: 2 }
  - { then: 100ms, write: { path: /more, value: '2', through: 3, session: kept, count: 3, window: 3 } }
  - after: logSynced by 3 with zxid 1.5
    expect:
      log: { 1: '1.2', 2: '1.2', 3: '1.5' }
      text:
        en: one disk of three has 1.3 to 1.5; the PROPOSALs to 1 are in its socket, which 1 is not reading
        zh-CN: 三块磁盘中只有一块有 1.3 至 1.5；发给 1 的 PROPOSAL 在它的套接字里，1 没有在读
  - { then: 0s, kill: 3 }
  - { then: 1s, start: 2 }
  - { then: 1s, resume: 1 }
  - after: appended by 1 with zxid 1.5
    expect:
      log: { 1: '1.5' }
      text:
        en: >-
          1 reads its socket to the end and logs the three PROPOSALs in it, although no leader is left to receive its
          ACKs
        zh-CN: 1 把套接字读到底，记下其中的三个 PROPOSAL，尽管 ACK 已无人接收
expect:
  - { established: 1 }
  - { followers: [2] }
  - { state: { 3: down } }
  - { epoch: { running: 2 } }
  - { log: { running: '1.5' } }
  - { sync: { learner: 2, mode: DIFF, rule: inCommittedLog } }
  - { reached: [a proposal survives its leader, logged transactions applied] }
  - { value: { at: running, path: /more0, is: '2' } }
  - { value: { at: running, path: /more2, is: '2' } }
  - { unanswered: [/more0, /more1, /more2] }
until: 10s
