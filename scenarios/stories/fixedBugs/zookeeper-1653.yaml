zablab: 3
title:
  en: A crash prevents the next start
  zh-CN: 崩溃导致无法再次启动
asks:
  en: >-
    3 crashes after it has written the snapshot of its leader, and before it has stored the epoch. Can it start again?
  zh-CN: 服务器 3 写完领导者发来的快照，还没有保存纪元就崩溃了。它还能启动吗？
answer:
  en: No. Its snapshot is of a newer epoch than its epoch file, so it refuses to start.
  zh-CN: 不能。它的快照所属的纪元比纪元文件里的更新，所以它拒绝启动。
source: ZOOKEEPER-1653
ensemble: { servers: 3, release: 3.4.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 1s, write: { path: /x, value: '1', through: 2 }, optional: true }
  - { at: 3s, start: 3 }
  - { after: snapshotTaken by 3 with reason newLeader, kill: 3, for: 1s }
expect:
  - { state: { 3: down }, text: { en: server 3 refuses to start again, zh-CN: 服务器 3 拒绝再次启动 } }
until: 10s
