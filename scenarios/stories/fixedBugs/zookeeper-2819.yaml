zablab: 3
title:
  en: Members change although reconfiguration is off
  zh-CN: 重配置已关闭，成员却变了
asks:
  en: Reconfiguration is off, and 4 starts with a list of members that includes itself. Does it keep that list?
  zh-CN: 重配置已关闭，4 带着包含自己的成员列表启动。它会保留这份列表吗？
answer:
  en: No. It takes the configuration that comes with the vote of 3, in which it is not a member.
  zh-CN: 不会。它采用了随 3 的选票而来的配置，而其中它并不是成员。
source: ZOOKEEPER-2819
ensemble: { servers: [3], spare: [4], reconfigEnabled: false, variants: [ZOOKEEPER-2819] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [3, 4] }
breaks: [configurations form a chain]
until: 2s
