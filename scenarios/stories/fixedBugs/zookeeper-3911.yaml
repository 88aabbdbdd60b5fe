zablab: 3
title:
  en: The history is acknowledged from memory
  zh-CN: 历史还在内存里就被确认
asks:
  en: 1 catches up by a DIFF with 1.2. Is that on its disk when it acknowledges NEWLEADER?
  zh-CN: 服务器 1 通过含有 1.2 的 DIFF 追上进度。它确认 NEWLEADER 时，这个事务落盘了吗？
answer:
  en: No, it is logged only after UPTODATE. So 2 is established with a history that only its own disk has.
  zh-CN: 没有，要到 UPTODATE 之后才写入日志。于是 2 确立时，这段历史只在它自己的磁盘上。
source: ZOOKEEPER-3911
bugs: fixed
ensemble: { servers: 2, variants: [ZOOKEEPER-3911] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 300ms, write: { through: 1, path: /x, value: '1' } }
  - { at: 310ms, fillDisk: 1, for: 1s }
breaks: [history is synced before the ACK of NEWLEADER]
until: 3s
