# 5 led epoch 3 and is gone. The others notice one after the other, and 2 has been through one more round than the
# rest.
zablab: 3
title:
  en: 'Recovery: the round first, then zxid, then id'
  zh-CN: 恢复：先比轮次，再比 zxid，最后比编号
asks:
  en: >-
    Servers 1 to 4 are in three different rounds. Votes of different rounds may not be counted together: how do they
    meet?
  zh-CN: 服务器 1 到 4 分处三个不同的轮次，而不同轮次的选票不能一起计算。它们怎样会合？
answer:
  en: >-
    A server that hears of a later round joins it and counts its votes from the start. So all meet in round 6, where 3
    wins: 2 has the same log, and 3 has the larger id.
  zh-CN: 服务器得知更晚的轮次后就加入其中，并重新计票。于是大家在第 6 轮相遇，3 当选：2 的日志与它相同，而 3 的编号更大。
source: 'FastLeaderElection.lookForLeader: logicalclock, recvset.clear()'
show: { layers: [votes, rounds, epochs] }
bugs: fixed
ensemble:
  servers:
    - { id: 1, zxid: '3.7', logicalClock: 4 }
    - { id: 2, zxid: '3.8', logicalClock: 5 }
    - { id: 3, zxid: '3.8', logicalClock: 4 }
    - { id: 4, zxid: '3.6', logicalClock: 0 }
    - { id: 5, zxid: '3.9', logicalClock: 4 }
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: 2 }
  - { at: 10ms, start: 1 }
  - { at: 20ms, start: 3 }
  - { at: 120ms, start: 4 }
  - { at: 2s, write: { path: /next, value: go on, through: leader } }
expect:
  - { leader: first quorum }
  - { established: 3 }
  - { followers: everyone else }
  - { reached: [round adopted] }
  - { sync: { learner: 1, mode: DIFF, rule: inCommittedLog } }
  - { sync: { learner: 4, mode: DIFF, rule: inCommittedLog } }
  # 3.8 was on 2, 3 and 5, a quorum: it stays. 3.9 was on 5 alone: here it is gone.
  - { value: { at: running, path: /3.8, is: '3.8' } }
  - { value: { at: running, path: /3.9, is: null } }
  - { epoch: { running: { current: 4, accepted: 4 } } }
  - { answered: [/next] }
  - { value: { at: running, path: /next, is: go on } }
  - { zxid: { running: '4.3' } }
until: 4s
