zablab: 3
title:
  en: The epoch is stored too late
  zh-CN: 纪元保存得太晚
asks:
  en: Two fresh servers elect 2. Is the new epoch on the disk of 1 when it acknowledges NEWLEADER?
  zh-CN: 两台全新的服务器选出了 2。1 确认 NEWLEADER 时，新纪元在它的磁盘上吗？
answer:
  en: No, it is stored only at UPTODATE. A crash between the two would make 1 forget which leader it has accepted.
  zh-CN: 不在，要到 UPTODATE 时才保存。如果在两者之间崩溃，1 就会忘记自己接受过哪个领导者。
source: ZOOKEEPER-1282
bugs: fixed
ensemble: { servers: 2, variants: [ZOOKEEPER-1282] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
breaks: [history is synced before the ACK of NEWLEADER]
until: 300ms
