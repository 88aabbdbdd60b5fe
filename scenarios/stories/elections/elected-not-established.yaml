# An election finds a candidate; only a quorum that has taken over its history makes a leader.
zablab: 3
title:
  en: Elected, but not established
  zh-CN: 当选，却未能确立
asks:
  en: >-
    3 has won the election and has its epoch. Before its NEWLEADER arrives anywhere, it is cut off. Is it the leader?
  zh-CN: 3 赢得了选举，也有了自己的纪元。它的 NEWLEADER 还没有到达任何服务器，网络就断开了。它是领导者吗？
answer:
  en: >-
    No: votes alone are not enough. A leader may serve clients only once a quorum has its history, and 3 never gets
    that far; 2 leads instead.
  zh-CN: 不是：只有选票还不够。法定人数拿到领导者的历史之后，它才可以为客户端服务；3 没有走到这一步，于是由 2 领导。
source: 'DSN 2011, Phase 2: prospective and established leader; Leader.lead, waitForNewLeaderAck'
bugs: fixed
ensemble: { servers: 3, initLimit: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { after: ackEpochReceived by 3, partition: [[3], [1, 2]] }
  - then: 5s
    expect:
      leader: 3
      text: { en: '3 is LEADING: a quorum has voted for it', zh-CN: 3 处于 LEADING：法定人数投了它 }
  - then: 0s
    expect:
      established: none
      text:
        en: 'and yet it is not established: no quorum has taken over its history'
        zh-CN: 但它尚未确立：还没有法定人数接过它的历史
  - then: 0s
    expect: { mode: { running: looking }, text: { en: so no server serves clients, zh-CN: 所以谁也不提供服务 } }
  - then: 0s
    expect:
      epoch: { 1: { current: 0 }, 2: { current: 0 }, 3: { current: 1, accepted: 1 } }
      text: { en: epoch 1 is the currentEpoch of 3 alone, zh-CN: 只有 3 的 currentEpoch 是 1 }
  - { after: leaderEstablished by 2, wait: 5s, heal: all }
  - { then: 1s, write: { path: /x, value: '1', through: 3 } }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  # Epoch 1 has been promised, so 2 takes the next. There is no transaction of epoch 1, and never will be.
  - { epoch: { running: 2 } }
  - { reached: [elected but not established] }
  - { answered: [/x] }
  - { zxid: { running: '2.3' } }
until: 25s
