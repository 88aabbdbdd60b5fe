# How a longer log comes to be worth less: an epoch was begun without it. Were 5 to lead all the same, 1.3 would be
# committed although epoch 2 has continued without it, and a server that had written in epoch 2 could have a history
# with 2.1 and without 1.3.
zablab: 3
title:
  en: A newer epoch beats a longer log
  zh-CN: 较新的纪元胜过较长的日志
asks:
  en: >-
    5 has one transaction more than anybody else. 1 and 2 have nothing new, but they have been in epoch 2. Who may
    lead them?
  zh-CN: 5 比其他服务器都多一个事务。1 和 2 没有任何新事务，但它们进入过纪元 2。谁可以领导？
answer:
  en: >-
    2 leads. A quorum accepted epoch 2, so a log that ends in epoch 1 is out of date however long it is: 5 must
    remove its extra transaction.
  zh-CN: 领导者是 2。纪元 2 已被法定人数接受，所以停留在纪元 1 的日志无论多长都已过时：5 必须删去它多出的事务。
source: >-
  DSN 2011, Phase 1: f.a first, then the last zxid; FastLeaderElection.totalOrderPredicate; QuorumPeer.getCurrentEpoch
  (ZOOKEEPER-335)
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /shared, value: '1', through: 5, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, partition: [[1, 2, 3, 4], [5]] }
  - { then: 100ms, write: { path: /private, value: '2', through: 5, session: kept } }
  - { after: logSynced by 5 with zxid 1.3, powerOff: 5, unsynced: lost }
  - after: leaderEstablished with epoch 2
    wait: 1s
    expect:
      epoch: { 1: 2, 2: 2, 5: 1 }
      text:
        en: 1 and 2 have accepted epoch 2; on the disk of 5, currentEpoch is 1
        zh-CN: 1 和 2 已接受纪元 2；5 的磁盘上 currentEpoch 仍是 1
  - then: 0s
    expect:
      log: { 1: '1.2', 2: '1.2', 5: '1.3' }
      text: { en: 'their logs end at 1.2, that of 5 at 1.3', zh-CN: 它们的日志到 1.2 为止，5 的到 1.3 }
  - { then: 0s, kill: [1, 2, 3, 4] }
  - { then: 0s, heal: all }
  - { then: 1s, start: [1, 2, 5] }
expect:
  - { established: 2 }
  - { followers: [1, 5] }
  - { epoch: { running: 3 } }
  - { sync: { learner: 5, mode: TRUNC, rule: peerAhead } }
  - { reached: [a proposal is lost] }
  - { log: { running: '1.2' } }
  - { value: { at: running, path: /shared, is: '1' } }
  - { value: { at: running, path: /private, is: null } }
  - { unanswered: [/private] }
until: 20s
