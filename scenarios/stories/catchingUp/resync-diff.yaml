# The leader keeps the last few hundred transactions in memory for just this.
zablab: 3
title:
  en: 'A follower catches up: DIFF'
  zh-CN: 跟随者追赶：DIFF
asks:
  en: A follower was down during three writes. What is it sent when it comes back, and what need not be sent?
  zh-CN: 三次写入期间，一台跟随者没有运行。它归来时会收到什么？什么不必再发？
answer:
  en: It is sent the three transactions that it lacks (DIFF). It keeps what it already had on disk.
  zh-CN: 它只收到所缺的三个事务（DIFF）。磁盘上已有的内容都保留。
source: 'LearnerHandler.syncFollower: between minCommittedLog and maxCommittedLog; ZKDatabase.addCommittedProposal'
show: { headline: data }
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /before, value: '1', through: leader, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, kill: 1 }
  - { then: 100ms, write: { path: /missed, value: '2', through: leader, session: kept, count: 3 } }
  - after: 4th clientAnswered by 1
    wait: 100ms
    expect:
      log: { 1: '1.2', 2: '1.5', 3: '1.5' }
      text: { en: 'the log of 1 ends at 1.2, the others at 1.5', zh-CN: 1 的日志到 1.2 为止，其余的已到 1.5 }
  - { then: 0s, start: 1 }
expect:
  - { established: 3 }
  - { followers: [1, 2] }
  # The leader is the same, and so is the epoch.
  - { epoch: { running: 1 } }
  - sync: { learner: 1, mode: DIFF, rule: inCommittedLog }
    text:
      en: '1 was sent a DIFF: the three transactions it lacked, and nothing of what it had'
      zh-CN: 1 收到的是 DIFF：它缺少的三个事务，已有的一概不发
  - { reached: [synchronised by DIFF] }
  - { log: { running: '1.5' } }
  - { zxid: { running: '1.5' } }
  - { value: { at: running, path: /before, is: '1' } }
  - { value: { at: running, path: /missed2, is: '2' } }
  - { answered: all }
until: 5s
