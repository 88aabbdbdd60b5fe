zablab: 3
title:
  en: If votes ignored the zxid
  zh-CN: 如果选票不比较 zxid
asks:
  en: 1 and 2 have a committed write, and the log of 3 is empty. Votes compare only epochs and ids. Who leads?
  zh-CN: 服务器 1 和 2 有一次已提交的写入，而 3 的日志是空的。选票只比较纪元和编号。谁会成为领导者？
answer:
  en: 3, by its id. It makes 1 and 2 truncate 1.1 to 1.3, and the answered write is lost.
  zh-CN: 是 3，凭借它的编号。它让 1 和 2 截断 1.1 到 1.3，已应答的写入丢失了。
source: FastLeaderElection.totalOrderPredicate
bugs: fixed
ensemble: { servers: 3, variants: [vote-ignores-zxid] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
  - { after: stateChanged, failDisk: 3, operations: [append] }
breaks: [truncation durability, nothing answered is lost, leader completeness, contiguity]
until: 1.5s
