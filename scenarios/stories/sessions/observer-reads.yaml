# Observers apply what the leader has committed (INFORM) and are never asked for an acknowledgement.
zablab: 3
title:
  en: An observer serves reads
  zh-CN: 观察者提供读取
asks:
  en: A client is connected to an observer. Which of its requests leave that server?
  zh-CN: 客户端连接的是观察者。它的哪些请求会离开这台服务器？
answer:
  en: 'Only the writes: the observer passes them on to the leader. It answers reads from its own data.'
  zh-CN: 只有写请求：观察者把它们转交给领导者。读请求由它用自己的数据应答。
source: ObserverRequestProcessor, Leader.inform
bugs: fixed
ensemble: { servers: 4, observers: [4], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /config, data: '1', by: alice, through: 4 } }
  - { at: 2.5s, get: { path: /config, by: alice } }
  - { at: 3s, children: { path: /, by: alice } }
expect:
  - { mode: { 4: observer } }
  - { node: { path: /config, data: '1' } }
until: 4s
