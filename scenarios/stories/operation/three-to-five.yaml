# The joiners copy the history before they get a vote, so the change needs no election.
zablab: 3
title:
  en: From three servers to five
  zh-CN: 从三台扩到五台
asks:
  en: Two servers are added with reconfig. Is there an election, and when do their votes count?
  zh-CN: 用 reconfig 加入两台服务器。会发生选举吗？它们的票从何时起算数？
answer:
  en: >-
    There is no election. The joiners first follow without a vote, and the change needs a quorum of the old voters and
    of the new ones. Afterwards the ensemble survives the loss of two servers.
  zh-CN: 不会选举。加入者先跟随但不投票，变更需要新旧两组投票者各自的法定人数。此后集群能承受两台服务器的故障。
source: Leader.tryToCommit, QuorumPeer.processReconfig
ensemble: { servers: 3, spare: [4, 5], tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 3 } }
  - { at: 2s, start: [4, 5] }
  - { at: 3s, reconfig: { add: [4, 5], through: 3 } }
  - { at: 4s, expect: { followers: [1, 2, 4, 5] } }
  - { at: 4s, kill: [1, 2] }
  - { at: 5s, write: { path: /b, value: '2', through: 3 } }
expect:
  - { followers: [4, 5] }
  - { answered: all }
  - { value: { at: running, path: /b, is: '2' } }
until: 7s
