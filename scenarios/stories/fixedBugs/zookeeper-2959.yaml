zablab: 3
title:
  en: A leader takes an epoch with only an observer
  zh-CN: 领导者只凭一个观察者就取得了纪元
asks:
  en: 3 is elected, and loses its links to the voters 1 and 2. It still reaches the observer 4. Can 3 take an epoch?
  zh-CN: 服务器 3 当选后，与投票者 1 和 2 的链路都中断了，但仍能连上观察者 4。3 能取得纪元吗？
answer:
  en: Yes. 3 counts the promise of 4, and takes epoch 1. No other voter knows of that, so 2 later takes epoch 1, too.
  zh-CN: 能。3 把 4 的承诺算了进去，取得纪元 1。其他投票者都不知道这件事，所以 2 后来也取得了纪元 1。
source: ZOOKEEPER-2959
bugs: fixed
ensemble: { servers: 4, observers: [4], variants: [ZOOKEEPER-2959] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 100ms, cut: [1, 3] }
  - { at: 100ms, cut: [2, 3] }
breaks: [leadership uniqueness]
until: 21s
