# The counterpart of old-leader-snapshot: the new leader has not written yet.
zablab: 3
title:
  en: The old leader comes back and is truncated
  zh-CN: 旧领导者归来，日志被截断
asks:
  en: >-
    3 led epoch 1 and has logged 1.3, which no other server has. 2 leads epoch 2 and has written nothing yet. What
    becomes of 1.3 when 3 comes back?
  zh-CN: 3 领导过纪元 1，它记下的 1.3 别处都没有。2 领导纪元 2，还没有写过任何东西。3 归来时，1.3 会怎样？
answer:
  en: 3 must cut it from its log (TRUNC) before it may follow 2. Only 3 had it, so no client got an answer to it.
  zh-CN: 3 必须先把它从日志中截去（TRUNC），才能跟随 2。只有 3 有它，所以没有客户端被告知成功。
source: >-
  DSN 2011, Phase 2; LearnerHandler.syncFollower: peerLastZxid above maxCommittedLog; Learner.syncWithLeader: TRUNC
  (ZOOKEEPER-1156)
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 3, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, partition: [[3], [1, 2]] }
  - { then: 100ms, write: { path: /second, value: '2', through: 3, session: kept } }
  - after: leaderEstablished by 2
    wait: 5s
    expect:
      value: { at: 3, path: /second, is: '2' }
      text:
        en: >-
          3 has stepped down, and has 1.3 not only in its log: /second is in its memory, which it serves to no client
        zh-CN: 3 已卸任，1.3 不仅在它的日志里：/second 也进入了内存，只是不对外提供
  - then: 0s
    expect:
      log: { 1: '1.2', 2: '1.2', 3: '1.3' }
      text: { en: the others have 1.2 as their last transaction, zh-CN: 其余服务器的最后一个事务是 1.2 }
  - { then: 0s, heal: all }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  - { epoch: { running: 2 } }
  - { sync: { learner: 3, mode: TRUNC, rule: peerAhead } }
  - { reached: [history truncated, a proposal is lost] }
  - { log: { running: '1.2' } }
  - { value: { at: running, path: /first, is: '1' } }
  - { value: { at: running, path: /second, is: null } }
  - { unanswered: [/second] }
until: 30s
