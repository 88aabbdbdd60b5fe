zablab: 3
title:
  en: NEWLEADER overtakes the history
  zh-CN: NEWLEADER 抢在历史之前
asks:
  en: Two fresh servers elect 2. What does its follower receive first?
  zh-CN: 两台全新的服务器选出了 2。它的跟随者最先收到什么？
answer:
  en: NEWLEADER, where it expects DIFF, TRUNC or SNAP. 1 exits, and 2 is never established.
  zh-CN: 先收到 NEWLEADER，而它等的是 DIFF、TRUNC 或 SNAP。1 退出，2 始终未能确立。
source: ZOOKEEPER-1136
ensemble: { servers: 2, variants: [ZOOKEEPER-1136], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
expect:
  - { established: none }
breaks: [no protocol violation]
until: 300ms
