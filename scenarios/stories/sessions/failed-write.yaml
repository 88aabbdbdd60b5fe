# The leader proposes an error in the place of the write. So every server agrees on when it failed.
zablab: 3
title:
  en: A failed write takes a zxid
  zh-CN: 失败的写入也占用 zxid
asks:
  en: A client creates a znode that exists already. Nothing changes. Does the leader propose anything?
  zh-CN: 客户端创建一个已存在的 znode。什么都没有改变。领导者会提出提案吗？
answer:
  en: >-
    Yes: the leader proposes the error as a transaction of its own, with a zxid. So all servers stay at the same zxid,
    and the znode does not change.
  zh-CN: 会：领导者把这个错误作为一个事务提出，并占用一个 zxid。这样所有服务器保持在同一个 zxid，而 znode 不变。
source: PrepRequestProcessor.pRequestHelper
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /config, by: alice, through: 1 } }
  - { at: 2.5s, create: { path: /config, by: alice }, error: NODEEXISTS }
expect:
  - { zxid: { running: '1.3' } }
  - { node: { path: /config, version: 0 } }
until: 4s
