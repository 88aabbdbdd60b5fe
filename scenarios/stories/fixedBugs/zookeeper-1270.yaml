zablab: 3
title:
  en: The epoch is chosen without the leader
  zh-CN: 选定纪元时没有算上领导者
asks:
  en: The followers connect while leader 3 still writes a snapshot. Whose accepted epochs decide the new one?
  zh-CN: 领导者 3 还在写快照时，跟随者就连上了。新纪元由谁已接受的纪元决定？
answer:
  en: >-
    Only those of 1 and 2: they are a quorum before 3 has added its own. No server has accepted an epoch yet, so here
    3 leads all the same.
  zh-CN: 只由 1 和 2 的决定：3 还没有报上自己的，它们就已构成法定人数。此前没有服务器接受过纪元，所以这次 3 仍然成为领导者。
source: ZOOKEEPER-1270
ensemble: { servers: 3, variants: [ZOOKEEPER-1270], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 100ms, slowDisk: 3, latency: 300ms, operations: [save] }
breaks: [a leader counts itself]
until: 1s
