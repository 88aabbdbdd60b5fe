zablab: 3
title:
  en: If followers applied proposals at once
  zh-CN: 如果跟随者立即应用提案
asks:
  en: >-
    Followers apply a transaction when it is proposed. 3 joins while one is under way. Do all apply the same sequence?
  zh-CN: 跟随者在事务被提议时就应用它。3 在一个事务进行期间加入。各服务器应用的顺序相同吗？
answer:
  en: No. The sequence that 3 applies has a gap, so it differs from that of 1.
  zh-CN: 不同。3 应用的序列里有缺口，所以与 1 的不一样。
source: DSN 2011, Phase 3; Follower.processPacket
bugs: fixed
ensemble: { servers: 3, variants: [deliver-at-proposal] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, kill: 3, for: 1s }
  - { at: 2s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, restart: 3 }
breaks: [total order, prefix consistency, local primary order, applied is committed, contiguity]
until: 2.5s
