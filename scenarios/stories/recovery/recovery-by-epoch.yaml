# 2 led epoch 3 and logged 3.9, which no other server has. 1, 4 and 5 advanced to epoch 4 without it; 4 and 5 are
# still down.
zablab: 3
title:
  en: 'Recovery: the newest epoch leads'
  zh-CN: 恢复：纪元最新者领导
asks:
  en: 2 has the longer log, 1 has accepted the newer epoch. Which of the two may lead?
  zh-CN: 2 的日志更长，1 接受过更新的纪元。两者之中谁可以领导？
answer:
  en: >-
    1 leads: the epoch is compared first, and the log only if the epochs are equal. 2 must remove 3.9, which no quorum
    had.
  zh-CN: 领导者是 1：先比较纪元，纪元相同才比较日志。2 必须删去 3.9，因为从来没有法定人数拥有它。
source: FastLeaderElection.totalOrderPredicate; DSN 2011, Phase 1
bugs: fixed
ensemble:
  servers:
    - { id: 1, zxid: '3.8', currentEpoch: 4 }
    - { id: 2, zxid: '3.9', currentEpoch: 3 }
    - { id: 3, zxid: '3.8', currentEpoch: 3 }
    - { id: 4, zxid: '3.8', currentEpoch: 4 }
    - { id: 5, zxid: '3.8', currentEpoch: 4 }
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
  - { sync: { learner: 2, mode: TRUNC, rule: peerAhead } }
  - { value: { at: running, path: /3.9, is: null } }
  - { log: { running: { holds: ['3.8'], lacks: ['3.9'] } } }
  - { epoch: { 4: 4, 5: 4, running: { current: 5, accepted: 5 } } }
  - { answered: [/next] }
  - { value: { at: running, path: /next, is: go on } }
  - { zxid: { running: '5.3' } }
until: 4s
