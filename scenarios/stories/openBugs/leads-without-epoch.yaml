zablab: 3
title:
  en: A leader goes on without its stored epoch
  zh-CN: 领导者没有存下纪元就继续
asks:
  en: 3 is elected, and one write of its new epoch fails. Does it lead all the same, and can it start again later?
  zh-CN: 服务器 3 当选，但写入新纪元时失败了一次。它仍会担任领导者吗？之后还能重新启动吗？
answer:
  en: >-
    It leads after initLimit, although its file acceptedEpoch still has the old epoch. Its currentEpoch is then higher
    than that, so it refuses its next start.
  zh-CN: 它在 initLimit 之后担任领导者，尽管 acceptedEpoch 文件里仍是旧纪元。此时 currentEpoch 比它更高，所以下次启动时它拒绝运行。
source: Leader.getEpochToPropose, QuorumPeer.loadDataBase
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [leads-without-epoch] }
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 100ms, failDisk: 3, operations: [write], failures: 1 }
  - { at: 1s, start: 1 }
  - { at: 4s, restart: 3 }
expect:
  - { state: { 3: down } }
breaks: [epochs never decrease, timeouts are kept]
until: 5s
