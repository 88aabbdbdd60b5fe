zablab: 1
title:
  en: A leader counts a server without weight
  zh-CN: 领导者把没有权重的服务器算了进去
asks:
  en: 1 and 2 lose their link for ten seconds, and 3 has the weight 0. Does the ensemble recover when the link heals?
  zh-CN: 服务器 1 和 2 之间的链路中断了十秒，而 3 的权重为 0。链路恢复后，集群能恢复吗？
answer:
  en: No. 2 counts 3 towards its quorum, and does not step down. 1 sees no quorum behind 2, and stays LOOKING.
  zh-CN: 不能。2 把 3 算进法定人数，没有卸任。1 看不到支持 2 的法定人数，一直处于 LOOKING。
source: ZOOKEEPER-2959
ensemble: { servers: 3, groups: [[1, 2, 3]], weights: { 1: 1, 2: 1, 3: 0 }, variants: [ZOOKEEPER-2959] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [1, 2], for: 10s }
breaks: [a leader is established]
until: 382s
