zablab: 3
title:
  en: A torn record counts as logged
  zh-CN: 残缺的记录被当作已写入日志
asks:
  en: 2 loses power while it logs 1.4, and the record is torn. Which zxid does it report after its restart?
  zh-CN: 服务器 2 记录 1.4 时断电，这条记录残缺不全。重启后它报告哪个 zxid？
answer:
  en: 1.4, which it cannot load. So it gets an empty DIFF, and accepts its leader without that transaction.
  zh-CN: 报告 1.4，而这条记录它无法加载。于是它收到空的 DIFF，在缺少该事务的情况下接受了领导者。
source: ZOOKEEPER-596
ensemble: { servers: [2, 3], variants: [ZOOKEEPER-596], clientExpiry: false }
network: { latency: 100us..10ms, partitions: stall }
disk: { sync: 100ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 2, count: 2 } }
  - { at: 1.5s, powerOff: 2, unsynced: torn, for: 1ms }
breaks: [history is synced before the ACK of NEWLEADER, contiguity]
until: 3.5s
