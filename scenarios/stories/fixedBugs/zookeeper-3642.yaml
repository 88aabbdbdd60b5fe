zablab: 3
title:
  en: An interrupted SNAP stays in memory
  zh-CN: 被打断的 SNAP 留在内存里
asks:
  en: 3 loses its leader in the middle of a SNAP, and joins again later. What does it get then?
  zh-CN: 服务器 3 在 SNAP 进行到一半时失去领导者，后来重新加入。这时它会收到什么？
answer:
  en: An empty DIFF, because its memory is at 3.3. It accepts its leader although its disk lacks that history.
  zh-CN: 空的 DIFF，因为它的内存已到 3.3。尽管磁盘上没有这段历史，它还是接受了领导者。
source: ZOOKEEPER-3642
ensemble: { servers: 3, tickTime: 200, snapCount: 2, variants: [ZOOKEEPER-3642], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, restart: 3 }
  - { at: 3s, partition: [[1, 2], [3]] }
  - { at: 4.5s, write: { through: 2, path: /x, value: '1' } }
  - { at: 5s, partition: [[2, 3], [1]] }
  - { at: 5s, restart: 2 }
  - { after: 6th syncReceived, cut: [2, 3] }
  - { at: 9s, write: { through: 2, path: /x, value: '1' } }
  - { at: 8s, heal: all }
breaks: [restart preserves acknowledged state, history is synced before the ACK of NEWLEADER]
until: 9.5s
