# On the new connection the client says which zxid it has seen, and the server compares. It cannot see what was there
# in between.
zablab: 3
title:
  en: What a watch can miss
  zh-CN: 监视可能错过什么
asks:
  en: >-
    A client is between two servers while the znode that it watches is deleted and created again. What does it learn?
  zh-CN: 客户端正从一台服务器转到另一台时，它监视的 znode 被删除又重新创建。它会得知什么？
answer:
  en: >-
    It learns that the data has changed, and nothing of the deletion. A watch says that something is different from
    the last read, not everything that happened in between.
  zh-CN: 它只得知数据有变化，不知道曾被删除。监视说明的是与上次读取相比有所不同，而不是其间发生的一切。
source: DataTree.setWatches
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /config, data: '1', by: alice, through: 3 } }
  - { at: 2.5s, get: { path: /config, watch: true, by: bob, through: 1 } }
  - { at: 3s, kill: 1 }
  - { at: 3.01s, delete: { path: /config, by: alice } }
  - { at: 3.02s, create: { path: /config, data: '2', by: alice } }
expect:
  - { session: { bob: connected } }
  - { node: { path: /config, data: '2', version: 0 } }
until: 6s
