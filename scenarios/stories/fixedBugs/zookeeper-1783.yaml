zablab: 3
title:
  en: A joiner keeps its own list of members
  zh-CN: 加入者保留自己的成员列表
asks:
  en: >-
    6 starts with a list that includes itself, and joins an ensemble that has never been reconfigured. Does it adopt
    the list of its leader?
  zh-CN: 服务器 6 带着包含自己的成员列表启动，加入一个从未重配置过的集群。它会采用领导者的列表吗？
answer:
  en: No. Both lists have version 0, so 6 keeps its own, and has another role than its leader gives it.
  zh-CN: 不会。两份列表的版本都是 0，所以 6 保留自己的那份，它的角色与领导者给它的不一致。
source: ZOOKEEPER-1783
ensemble: { servers: [2, 3], spare: [4, 5, 6], reconfigEnabled: true, variants: [ZOOKEEPER-1783], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3, 6] }
breaks: [a learner follows its configuration]
until: 2s
