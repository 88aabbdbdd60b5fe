zablab: 3
title:
  en: An observer skips a transaction
  zh-CN: 观察者跳过了一个事务
asks:
  en: Observer 3 is one transaction behind, and gets a DIFF. Does it apply that transaction?
  zh-CN: 观察者 3 落后一个事务，收到了 DIFF。它会应用这个事务吗？
answer:
  en: No. It takes the zxid of its leader as soon as the DIFF begins, and so skips 1.4.
  zh-CN: 不会。DIFF 一开始，它就把领导者的 zxid 当作自己的，因而跳过了 1.4。
source: ZOOKEEPER-2355
bugs: fixed
ensemble: { servers: 3, observers: [3], variants: [ZOOKEEPER-2355] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, cut: [1, 2], for: 10s }
breaks: [contiguity]
until: 13s
