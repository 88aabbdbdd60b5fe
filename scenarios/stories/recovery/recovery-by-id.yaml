zablab: 3
title:
  en: 'Recovery: equal logs, so the id decides'
  zh-CN: 恢复：日志相同，由编号决定
asks:
  en: After a power cut all three servers hold the same log, up to 3.8. Does it matter who leads?
  zh-CN: 断电之后，三台服务器的日志完全相同，都到 3.8 为止。由谁领导有区别吗？
answer:
  en: >-
    It does not matter for the data: all three have the same log, so nothing can be lost. Some rule must decide, and
    it is the largest id: 3 leads.
  zh-CN: 对数据来说无关紧要：三台的日志相同，什么也不会丢失。但总要有一条规则来决定，那就是编号最大者：3 领导。
source: 'FastLeaderElection.totalOrderPredicate: epoch, then zxid, then id; LearnerHandler.syncFollower'
bugs: fixed
ensemble: { servers: [{ id: 1, zxid: '3.8' }, { id: 2, zxid: '3.8' }, { id: 3, zxid: '3.8' }], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /next, value: go on, through: leader } }
expect:
  - { leader: first quorum }
  - { established: 3 }
  - { followers: everyone else }
  - { epoch: { running: { current: 4, accepted: 4 } } }
  - { value: { at: running, path: /3.8, is: '3.8' } }
  # 4.1 and 4.3 are the client's session.
  - { answered: [/next] }
  - { value: { at: running, path: /next, is: go on } }
  - { zxid: { running: '4.3' } }
until: 4s
