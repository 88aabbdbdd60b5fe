zablab: 3
title:
  en: A new voter keeps observing
  zh-CN: 新的投票者仍在观察
asks:
  en: Observer 4 is made a voter, and hears of that first from a vote. Does it change its role?
  zh-CN: 观察者 4 被加为投票者，而它最先是从一张选票中得知此事。它会改变角色吗？
answer:
  en: No. It activates configuration 1.2, in which it is a voter, and stays OBSERVING.
  zh-CN: 不会。它启用了配置 1.2，其中它是投票者，却仍处于 OBSERVING。
source: ZOOKEEPER-2212
bugs: fixed
ensemble: { servers: 4, observers: [4], spare: [5], variants: [ZOOKEEPER-2212] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, hold: [3, 4], message: { type: inform }, for: 3s }
  - { at: 1s, reconfig: { add: [4], through: 3 } }
  - { at: 2s, restart: 1 }
breaks: [a learner follows its configuration]
until: 3s
