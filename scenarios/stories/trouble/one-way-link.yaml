# 1 can speak to the leader and not hear it. It leaves, finds all others following 3, and may not join on hearsay.
zablab: 3
title:
  en: A link that works one way
  zh-CN: 单向不通的链路
asks:
  en: >-
    What 3 sends no longer reaches 1; the other way works. Does 1 disturb the ensemble, and can it come back before
    the link does?
  zh-CN: 3 发出的消息到不了 1，反方向却畅通。1 会扰乱集群吗？链路恢复之前它能归队吗？
answer:
  en: >-
    1 disturbs no server: 3 keeps leading with 2. 1 cannot come back before the link does: it must hear from 3 itself
    that 3 leads.
  zh-CN: 1 不影响其他服务器：3 与 2 一起继续领导。在链路恢复之前，1 回不来：它必须听到 3 亲自说自己是领导者。
source: 'FastLeaderElection.checkLeader: the leader itself must have said so'
bugs: fixed
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, cut: [3, 1], ways: one }
  - { at: 6s, write: { path: /x, value: '1', through: 2 } }
  - { at: 7s, expect: { established: 3 } }
  - { at: 7s, expect: { state: { 1: LOOKING, 2: FOLLOWING } } }
  - { at: 7s, expect: { answered: [/x] } }
  - { at: 7s, heal: all }
expect:
  - { established: 3 }
  - { followers: [1, 2] }
  - { epoch: { running: 1 } }
  - { value: { at: 1, path: /x, is: '1' } }
until: 30s
