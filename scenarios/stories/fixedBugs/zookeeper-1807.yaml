zablab: 3
title:
  en: An election ignores the pending configuration
  zh-CN: 选举忽略了待定配置
asks:
  en: A change of the members to 2 and 6 is pending when 2 crashes. Can the others end an election?
  zh-CN: 把成员改为 2 和 6 的变更尚未完成时，2 崩溃了。其余服务器能结束选举吗？
answer:
  en: They should not, since the new members have no quorum. But 3 counts only the old members, and is LEADING.
  zh-CN: 本不应该，因为新成员凑不齐法定人数。但 3 只统计旧成员，进入了 LEADING。
source: ZOOKEEPER-1807
ensemble: { servers: 3, spare: [5, 6, 7], variants: [ZOOKEEPER-1807], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 3, 6] }
  - { at: 1s, reconfig: { members: [2, 6], through: 6, by: 4 } }
  - { after: configurationSeen, kill: 2 }
breaks: [quorum behind a decision]
until: 2.5s
