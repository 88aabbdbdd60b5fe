# Observers have the data without a vote: they make reads cheaper and quorums no larger.
zablab: 3
title:
  en: Two observers
  zh-CN: 两台观察者
asks:
  en: >-
    4 and 5 only observe. How many votes does a leader need, how do observers learn what is committed, and do they
    help when voters fail?
  zh-CN: 4 和 5 只是观察者。领导者需要几票？观察者怎样得知已提交的事务？有投票权的服务器故障时，它们帮得上忙吗？
answer:
  en: >-
    Two votes are enough here: only the three voters count, and the leader informs observers of each commit (INFORM).
    Observers do not help when voters fail: with 1 and 3 down, no server can lead.
  zh-CN: 这里两票就够：只计算三台有投票权的服务器，领导者把每次提交通知观察者（INFORM）。有投票权的服务器故障时，观察者帮不上忙：1 和 3 停止后，没有服务器能领导。
source: QuorumPeer.LearnerType.OBSERVER; Leader.inform, Observer.processPacket
bugs: fixed
ensemble: { servers: 5, observers: [4, 5], tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: [4, 1, 2, 3, 5], apart: 1s }
  - { at: 6s, write: { path: /seen, value: '1', through: 4 } }
  - { at: 7s, expect: { leader: first quorum } }
  - { at: 7s, expect: { followers: everyone else } }
  - { at: 7s, expect: { value: { at: running, path: /seen, is: '1' } } }
  - { at: 8s, kill: [1, 3] }
expect:
  - { established: none }
  - { mode: { 2: looking, 4: looking, 5: looking } }
  - { reached: [observer up to date] }
until: 16s
