zablab: 3
title:
  en: A joining follower misses a proposal
  zh-CN: 正在加入的跟随者漏掉了提案
asks:
  en: 3 joins its leader just as a write is being committed. Does it get that write?
  zh-CN: 服务器 3 恰在一次写入正被提交时加入领导者。它能得到这次写入吗？
answer:
  en: 'Not at first: it gets the COMMIT of 2.2 without the proposal, and must leave and synchronise again.'
  zh-CN: 起初不能：它收到 2.2 的 COMMIT，却没有收到提案，只好离开并重新同步。
source: ZOOKEEPER-962
bugs: fixed
ensemble: { servers: 3, variants: [ZOOKEEPER-962] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, kill: 3, for: 1.5s }
  - { at: 2s, write: { through: 1, path: /x, value: '1' } }
breaks: [no protocol violation]
until: 2.5s
