# The counterpart of old-leader-truncated: the new leader has written, so what 3 lacks and what it must lose lie in
# two epochs.
zablab: 3
title:
  en: The old leader comes back and is sent a snapshot
  zh-CN: 旧领导者归来，收到快照
asks:
  en: >-
    As in old-leader-truncated, 3 comes back with 1.3, which no other server has; but meanwhile 2 has written in epoch
    2. Why is a TRUNC not enough?
  zh-CN: 和 old-leader-truncated 一样，3 带着别处都没有的 1.3 归来；但这时 2 已在纪元 2 中写入。为什么 TRUNC 不够？
answer:
  en: >-
    A TRUNC cannot go back to an earlier epoch, and 2 has written in epoch 2. So 2 sends 3 all its data instead
    (SNAP), and 1.3, which only 3 had, is gone.
  zh-CN: TRUNC 不能回到更早的纪元，而 2 已在纪元 2 中写入。于是 2 把全部数据发给 3（SNAP），只有 3 拥有的 1.3 随之消失。
source: 'LearnerHandler.queueCommittedProposals: "Cannot send TRUNC to peer" (ZOOKEEPER-1154)'
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 3, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, partition: [[3], [1, 2]] }
  - { then: 100ms, write: { path: /second, value: '2', through: 3, session: kept } }
  - { after: leaderEstablished by 2, wait: 2s, write: { path: /third, value: '3', through: 2, client: 2 } }
  - then: 3s
    expect:
      log: { 1: '2.3', 2: '2.3', 3: '1.3' }
      text:
        en: 1 and 2 have advanced to 2.3, in epoch 2; 3 is still at 1.3
        zh-CN: 1 和 2 在纪元 2 中已到 2.3；3 仍停在 1.3
  - { then: 0s, heal: all }
  - after: learnerReady by 3 with epoch 2
    wait: 1s
    expect: { sync: { learner: 3, mode: SNAP, rule: otherEpoch } }
  - then: 0s
    expect:
      log: { 3: { holds: ['1.3'] } }
      text:
        en: 1.3 still lies in the log of 3; a restart will begin with the snapshot of 2.3, which leaves it behind
        zh-CN: 1.3 仍留在 3 的日志里；但重启会从 2.3 的快照开始，不再理会它
  - { then: 0s, restart: 3 }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  - { epoch: { running: 2 } }
  - { reached: [a proposal is lost] }
  - { zxid: { running: '2.3' } }
  - { value: { at: running, path: /first, is: '1' } }
  - { value: { at: running, path: /second, is: null } }
  - { value: { at: running, path: /third, is: '3' } }
  - { answered: [/third] }
  - { unanswered: [/second] }
until: 30s
