zablab: 3
title:
  en: A server acknowledges what its disk lacks
  zh-CN: 服务器确认了磁盘上没有的事务
asks:
  en: >-
    The disk of 1 is full for a moment, so it leaves its leader and joins again. Does it have all that it
    acknowledges?
  zh-CN: 服务器 1 的磁盘短暂写满，于是它离开领导者，又重新加入。它确认的事务都保存了吗？
answer:
  en: Only in memory. It reports 1.2, gets an empty DIFF and accepts its leader, although 1.2 is not on its disk.
  zh-CN: 只在内存里。它报告自己到了 1.2，收到空的 DIFF 并接受了领导者，而 1.2 并不在它的磁盘上。
source: ZOOKEEPER-4882
ensemble: { servers: 3, variants: [ZOOKEEPER-4882], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
  - { at: 1s, fillDisk: 1, for: 100ms }
decisions:
  - 'disk 1 sync #4: 5ms'
breaks: [history is synced before the ACK of NEWLEADER]
until: 1.5s
