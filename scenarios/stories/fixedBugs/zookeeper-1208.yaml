zablab: 3
title:
  en: An ephemeral znode outlives its session
  zh-CN: 临时 znode 比会话活得更久
asks:
  en: >-
    A client closes its session, and sends the create of an ephemeral znode right after. Does the znode exist in the
    end?
  zh-CN: 客户端关闭会话，紧接着又发出创建临时 znode 的请求。最后这个 znode 存在吗？
answer:
  en: >-
    Yes, for ever. The leader accepts the create after it has proposed the end of the session, so nothing deletes
    /a/a.
  zh-CN: 存在，而且永远存在。领导者在提议结束会话之后仍接受了创建请求，所以再没有什么会删除 /a/a。
source: ZOOKEEPER-1208
ensemble: { servers: 1, variants: [ZOOKEEPER-1208], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, create: { path: /a, by: 1, data: '0' } }
  - { at: 1s, closeSession: { by: 1 } }
  - { at: 1s, create: { path: /a/a, ephemeral: true, by: 1, timeout: 1.2s } }
breaks: [no ephemeral outlives its session]
until: 1.5s
