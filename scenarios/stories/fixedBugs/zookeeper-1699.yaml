zablab: 3
title:
  en: A reconfiguration never ends
  zh-CN: 重配置永不结束
asks:
  en: 2 proposes to add 4 and 5, and neither of them acknowledges. Does 2 step down?
  zh-CN: 服务器 2 提议加入 4 和 5，而两者都没有确认。2 会卸任吗？
answer:
  en: No. It checks only the old quorum, which is itself, so it keeps leading and commits nothing.
  zh-CN: 不会。它只检查旧的法定人数，也就是它自己，所以继续领导，却什么也不提交。
source: ZOOKEEPER-1699
ensemble: { servers: [2], spare: [4, 5], variants: [ZOOKEEPER-1699] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 5] }
  - { at: 1s, reconfig: { add: [4, 5], through: 2, by: 1 } }
  - { at: 1.01s, kill: 5 }
breaks: [a change ends]
until: 372s
