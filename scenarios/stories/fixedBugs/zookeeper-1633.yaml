zablab: 3
title:
  en: A server of 3.5 cannot join servers of 3.4.5
  zh-CN: 3.5 的服务器无法加入 3.4.5 的集群
asks:
  en: 1 and 2 run 3.4.5. In a rolling upgrade, 3 starts with 3.5.9. Does it join?
  zh-CN: 1 和 2 运行 3.4.5。滚动升级时，3 以 3.5.9 启动。它能加入吗？
answer:
  en: No. 1 and 2 take the version in its first message for the id of an unknown server, and close the connection.
  zh-CN: 不能。1 和 2 把它第一条消息中的版本号当成未知服务器的编号，于是关闭连接。
source: ZOOKEEPER-1633, QuorumCnxManager.receiveConnection
ensemble: { servers: 3, release: 3.4.5 }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 5s, start: 3, release: 3.5.9 }
expect:
  - { state: { 3: LOOKING } }
until: 90s
