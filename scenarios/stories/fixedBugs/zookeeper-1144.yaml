zablab: 3
title:
  en: A leader does not count itself
  zh-CN: 领导者没有把自己算进去
asks:
  en: The disk of leader 3 is slow, so its own acknowledgement of NEWLEADER comes last. Does it begin to serve?
  zh-CN: 领导者 3 的磁盘很慢，所以它自己对 NEWLEADER 的确认最后才到。它会开始服务吗？
answer:
  en: No. 2 and 3 are a quorum, but 3 does not notice that when its own acknowledgement completes it.
  zh-CN: 不会。2 和 3 构成法定人数，但凑齐法定人数的若是 3 自己的确认，它就察觉不到。
source: ZOOKEEPER-1144
ensemble: { servers: 3, variants: [ZOOKEEPER-1144], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 0s, slowDisk: 3, latency: 50ms }
expect:
  - { established: none }
breaks: [a leader counts itself]
until: 1s
