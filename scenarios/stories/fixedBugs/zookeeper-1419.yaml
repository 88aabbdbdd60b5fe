zablab: 3
title:
  en: Two votes beat each other
  zh-CN: 两张选票互相胜过对方
asks:
  en: 2 and 3 restart with the same zxid. 2 has the newer epoch, and 3 the larger id. Which vote is better?
  zh-CN: 服务器 2 和 3 带着相同的 zxid 重启。2 的纪元更新，3 的编号更大。哪张选票更优？
answer:
  en: Each beats the other, so an election can go on for ever. In this run 2 wins.
  zh-CN: 两张互相胜过对方，所以选举可能永不结束。这次运行中 2 胜出。
source: ZOOKEEPER-1419
ensemble: { servers: 4, observers: [4], variants: [ZOOKEEPER-1419], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, partition: [[3], [1, 2, 4]] }
  - { at: 12s, partition: [[1, 2, 3], [4]] }
  - { at: 12s, restart: [2, 3] }
breaks: [vote order is consistent]
until: 13s
