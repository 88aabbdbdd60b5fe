zablab: 3
title:
  en: A leader truncates what it has applied
  zh-CN: 领导者让别人截断自己已应用的事务
asks:
  en: 3 catches up by DIFF, and later leads. 1 returns with the same history. What does 3 send?
  zh-CN: 服务器 3 通过 DIFF 追上进度，后来成为领导者。1 带着相同的历史归来。3 发送什么？
answer:
  en: A TRUNC to 2.3, because the DIFF never entered its committed log. 1 removes 2.4 to 2.6, which were committed.
  zh-CN: 截断到 2.3 的 TRUNC，因为那次 DIFF 从未进入它的已提交日志。1 删除了已提交的 2.4 到 2.6。
source: ZOOKEEPER-4925
ensemble: { servers: 3, release: 3.9.3, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 3 }
  - { at: 2s, write: { through: 1, path: /x, value: '1' } }
  - { at: 2.5s, kill: 3, for: 1s }
  - { at: 3s, write: { through: 1, path: /x, value: '1' } }
  - { at: 4s, kill: 1, for: 1s }
breaks: [truncation durability, history is synced before the ACK of NEWLEADER]
until: 5.5s
