zablab: 3
title:
  en: A transaction is applied twice after a SNAP
  zh-CN: SNAP 之后事务被应用了两次
asks:
  en: >-
    A transaction is committed after the leader has chosen SNAP for 1, and before it sends the snapshot. How often
    does 1 apply it?
  zh-CN: 领导者决定给 1 发送 SNAP 之后、发出快照之前，有一个事务被提交。1 会应用它几次？
answer:
  en: 'Twice: 1.4 is in the snapshot, and is also sent after it.'
  zh-CN: 两次：1.4 既在快照里，又在快照之后被发送。
source: ZOOKEEPER-3104
ensemble: { servers: 3, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, start: 1 }
  - { after: syncDecided by 3 with learner 1, write: { through: 3, path: /x, value: '2' } }
decisions:
  - 'queue 3 toLearner→1 #1: 20ms'
breaks: [integrity, total order, local primary order, contiguity]
until: 4s
