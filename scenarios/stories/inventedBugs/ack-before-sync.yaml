zablab: 3
title:
  en: If an ACK did not wait for the disk
  zh-CN: 如果 ACK 不等待磁盘
asks:
  en: A server acknowledges a proposal as soon as it has appended it. What does a commit then guarantee?
  zh-CN: 服务器刚把提案追加到日志就发出确认。这时提交还能保证什么？
answer:
  en: 'Nothing about disks: 1.1 is committed before it is synced, and a power failure at that moment would lose it.'
  zh-CN: 对磁盘没有任何保证：1.1 还没有同步到磁盘就被提交，此刻断电就会丢失它。
source: DSN 2011, Phase 3; SyncRequestProcessor
bugs: fixed
ensemble: { servers: 1, variants: [ack-before-sync] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
breaks: [proposals are synced before their ACK, committed is on a quorum of disks]
until: 1.5s
