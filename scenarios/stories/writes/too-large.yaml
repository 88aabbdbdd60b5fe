zablab: 3
title:
  en: A write exceeds jute.maxbuffer
  zh-CN: 写入超过 jute.maxbuffer
asks:
  en: A client sends a request that is larger than jute.maxbuffer (about 1 MB by default). What happens?
  zh-CN: 客户端发送的请求大于 jute.maxbuffer（默认约 1 MB）。会发生什么？
answer:
  en: >-
    The server closes the connection and proposes nothing. The client sees only a lost connection and keeps its
    session, so a retry fails in the same way. Store less, or raise the limit on all servers and clients alike.
  zh-CN: 服务器关闭连接，不发起任何提案。客户端只看到连接断开，会话仍在，所以重试会同样失败。请少存一些，或者在所有服务器和客户端上一致地调高上限。
source: NIOServerCnxn.readLength; jute.maxbuffer in the ZooKeeper Administrator's Guide
bugs: fixed
ensemble: { servers: 3, juteMaxBuffer: 100 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /big, data: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, by: alice, through: 1 }, error: CONNECTIONLOSS }
  - { at: 4s, create: { path: /small, by: alice } }
expect:
  - { node: { path: /big, at: running, exists: false } }
  - { session: { alice: connected } }
until: 6s
