zablab: 3
title:
  en: An empty follower counts as up to date
  zh-CN: 空的跟随者被当作已同步
asks:
  en: 2 has 1.1 in its log, and 1 has nothing. 2 is elected again. What does it send to 1?
  zh-CN: 服务器 2 的日志里有 1.1，而 1 什么也没有。2 再次当选。它给 1 发送什么？
answer:
  en: An empty DIFF, because it has proposed nothing in the new epoch. 1 accepts its leader without 1.1.
  zh-CN: 空的 DIFF，因为它在新纪元里还没有提议过任何事务。1 在没有 1.1 的情况下接受了领导者。
source: ZOOKEEPER-1319
ensemble: { servers: 2, variants: [ZOOKEEPER-1319], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, restart: 1 }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
breaks: [history is synced before the ACK of NEWLEADER]
until: 3s
