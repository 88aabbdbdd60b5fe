zablab: 3
title:
  en: A client has seen more than the server
  zh-CN: 客户端见过的比服务器更新
asks:
  en: A server restarts with no data, or older data. Why can't its client reconnect?
  zh-CN: 服务器带着空的或较旧的数据目录重启。它的客户端为什么一直连不上？
answer:
  en: >-
    A server refuses a client that has seen a higher zxid, before it looks at the session. Restart the client, or give
    it a new handle; the Java client gives up its session by itself from 3.9.3 on.
  zh-CN: 客户端见过更大的 zxid 时，服务器在查看会话之前就拒绝它。请重启客户端，或者新建一个连接对象；Java 客户端从 3.9.3 起会自行放弃会话。
source: ZooKeeperServer.processConnectRequest; ZOOKEEPER-832
bugs: fixed
ensemble: { servers: 1, standalone: true, clientExpiry: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, by: alice } }
  - { at: 2s, kill: 1 }
  - { at: 2s, loseDisk: 1 }
  - { at: 2s, start: 1 }
expect:
  - { session: { alice: disconnected } }
breaks: [nothing answered is lost]
until: 12s
