# A one-shot watch says that something has changed since the last look, and no more: the client reads again, and sets
# the next watch with that.
zablab: 3
title:
  en: A watch fires once
  zh-CN: 监视只触发一次
asks:
  en: A client watches a znode that changes twice. How many events does it get?
  zh-CN: 客户端监视一个 znode，而它变化了两次。客户端会收到几个事件？
answer:
  en: >-
    bob gets one: his watch is used up by the first change, and he would have to set it again. carol gets both,
    because her watch is persistent.
  zh-CN: bob 收到一个：第一次变化就用掉了他的监视，他必须重新设置。carol 两个都收到，因为她的监视是持久的。
source: WatchManager.triggerWatch, DataTree.setData
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /config, data: '1', by: alice, through: 1 } }
  - { at: 2.5s, get: { path: /config, watch: true, by: bob, through: 2 } }
  - { at: 2.6s, watch: { path: /config, by: carol, through: 3 } }
  - { at: 3s, set: { path: /config, data: '2', by: alice } }
  - { at: 3.5s, set: { path: /config, data: '3', by: alice } }
expect:
  - { node: { path: /config, data: '3', version: 2 } }
until: 5s
