# The longest log leads: 3.9 was committed, and of those that come back only 1 has it.
zablab: 3
title:
  en: 'Recovery: the longest log leads'
  zh-CN: 恢复：日志最长者领导
asks:
  en: >-
    1, 4 and 5 logged 3.9, a quorum. 4 and 5 stay down; 1 has the smallest id. Who leads, and what would be lost if it
    were 3?
  zh-CN: 1、4 和 5 都记下了 3.9，已是法定人数。4 和 5 没有回来，而 1 的编号最小。谁会成为领导者？倘若是 3，会丢失什么？
answer:
  en: >-
    1 leads, because its log is longer; ids count only when the logs are equal. With 3 as leader, 3.9 would be lost,
    although a quorum had it.
  zh-CN: 领导者是 1，因为它的日志更长；日志相同时才比较编号。如果由 3 领导，3.9 就会丢失，尽管法定人数曾经拥有它。
source: 'FastLeaderElection.totalOrderPredicate: epoch, then zxid, then id; DSN 2011, Phase 1'
bugs: fixed
ensemble:
  servers:
    - { id: 1, zxid: '3.9' }
    - { id: 2, zxid: '3.8' }
    - { id: 3, zxid: '3.8' }
    - { id: 4, zxid: '3.9' }
    - { id: 5, zxid: '3.9' }
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 2s, write: { path: /next, value: go on, through: leader } }
expect:
  - { leader: first quorum }
  - { established: 1 }
  - { followers: everyone else }
  - { state: { 4: down, 5: down } }
  - { sync: { learner: 2, mode: DIFF, rule: inCommittedLog } }
  - { sync: { learner: 3, mode: DIFF, rule: inCommittedLog } }
  - { value: { at: running, path: /3.9, is: '3.9' } }
  - { log: { running: { holds: ['3.9'] } } }
  - { epoch: { running: { current: 4, accepted: 4 } } }
  - { answered: [/next] }
  - { value: { at: running, path: /next, is: go on } }
  - { zxid: { running: '4.3' } }
until: 4s
