zablab: 3
title:
  en: An old vote returns in each election
  zh-CN: 旧选票在每次选举中重现
asks:
  en: >-
    A change that adds 1 again is pending when 5 becomes unreachable. 1, 2 and 3 reach each other. Do they elect a
    leader?
  zh-CN: 重新加入 1 的变更尚未完成时，5 变得无法连接。1、2 和 3 彼此连通。它们能选出领导者吗？
answer:
  en: >-
    No. A server answers 1, which is not yet a member, with its last decision, for 5. So they elect 5 again and again,
    and cannot connect to it.
  zh-CN: 不能。1 还不是成员，服务器便用自己上一次的决定（选 5）应答它。于是它们一再选出 5，却连接不上它。
source: FastLeaderElection.WorkerReceiver
ensemble:
  servers: 3
  tickTime: 200
  syncLimit: 3
  maxNotificationInterval: 400
  spare: [5, 6]
  variants: [stale-vote-for-joiner]
  clientExpiry: false
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 5] }
  - { at: 1s, reconfig: { members: [2, 3, 5], through: 2, by: 3 } }
  - { at: 2s, reconfig: { members: [1, 2, 3], through: 2, by: 1 } }
  - { at: 2s, cut: [1, 2] }
  - { at: 3s, settle: [1, 2, 3] }
breaks: [a leader is established]
until: 32s
