zablab: 3
title:
  en: A leader forgets part of its own log
  zh-CN: 领导者遗漏了自己的部分日志
asks:
  en: A leader steps down with 1.1 logged and not applied, and is elected again. Is 1.1 part of its history?
  zh-CN: 领导者卸任时，1.1 已写入日志但尚未应用，随后它再次当选。1.1 属于它的历史吗？
answer:
  en: No. It keeps its memory as it is, so it leads with an empty history while its log has 1.1.
  zh-CN: 不属于。它原样保留内存，于是以空的历史领导，而日志里却有 1.1。
source: ZOOKEEPER-2845
bugs: fixed
ensemble: { servers: 1, counterMax: 1, variants: [ZOOKEEPER-2845] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
  - { at: 1s, write: { path: /a, value: '1', through: 1, client: 2 } }
breaks: [history consistency]
until: 1.5s
