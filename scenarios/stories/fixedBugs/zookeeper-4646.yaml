zablab: 3
title:
  en: NEWLEADER is acknowledged before the log is written
  zh-CN: 日志尚未写好便确认 NEWLEADER
asks:
  en: 2 gets a DIFF with 2.1, and its disk cannot append. Does it acknowledge NEWLEADER?
  zh-CN: 服务器 2 收到含有 2.1 的 DIFF，而它的磁盘无法追加。它会确认 NEWLEADER 吗？
answer:
  en: 'Yes: it does not wait for the thread that writes the log. So 1 is established with 2.1 on one disk of two.'
  zh-CN: 会：它不等待写日志的线程。于是 1 确立时，2.1 只在两块磁盘中的一块上。
source: ZOOKEEPER-4646
bugs: fixed
ensemble: { servers: 2, variants: [ZOOKEEPER-4646] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
  - { at: 2s, write: { through: 1, path: /x, value: '1' } }
  - { after: stateChanged, failDisk: 2, operations: [append] }
breaks: [history is synced before the ACK of NEWLEADER]
until: 4s
