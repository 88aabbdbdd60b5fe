zablab: 3
title:
  en: An observer drops a write
  zh-CN: 观察者丢掉了写入
asks:
  en: Observer 2 synchronises while a client writes. Does it get each write?
  zh-CN: 观察者 2 同步期间，有客户端在写入。每次写入它都能得到吗？
answer:
  en: No. It drops what is committed while it synchronises, and continues with 1.4 after a gap.
  zh-CN: 不能。它丢掉了同步期间提交的事务，隔着缺口从 1.4 继续。
source: ZOOKEEPER-1551
ensemble: { servers: 2, observers: [2], variants: [ZOOKEEPER-1551], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /a, value: '1', through: 1, count: 2 } }
  - { at: 1s, restart: 2 }
breaks: [history consistency, total order, prefix consistency, local primary order, contiguity, restart preserves acknowledged state]
until: 1.5s
