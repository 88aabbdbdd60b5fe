zablab: 3
title:
  en: A read is answered without its zxid
  zh-CN: 读取的应答不带 zxid
asks:
  en: A client sees that /b exists. Does the reply say how new that state is?
  zh-CN: 客户端看到 /b 存在。应答有没有说明这个状态有多新？
answer:
  en: No, its zxid is -1. So the client could move to a server that does not have /b yet, and would not notice.
  zh-CN: 没有，其中的 zxid 是 -1。所以客户端可能转到一台还没有 /b 的服务器而毫无察觉。
source: ZOOKEEPER-1412
ensemble: { servers: 1, variants: [ZOOKEEPER-1412], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /b, by: 4, timeout: 2.4s } }
  - { at: 2s, exists: { path: /b, by: 3, timeout: 1.2s } }
breaks: [answers are current]
until: 2.5s
