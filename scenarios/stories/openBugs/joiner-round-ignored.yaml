zablab: 3
title:
  en: A joiner in a later round is ignored
  zh-CN: 轮次更晚的加入者被忽略
asks:
  en: 1 restarts while a change that adds 3 and 4 is pending. Its election now needs 4. Do the two elect a leader?
  zh-CN: 加入 3 和 4 的变更尚未完成时，1 重启了。它的选举现在需要 4。两者能选出领导者吗？
answer:
  en: >-
    No. 1 ignores the messages of 4, which name no candidate, and so never learns of its later round. 4 ignores the
    votes of the earlier round.
  zh-CN: 不能。4 的消息不含候选者，1 便忽略它们，因而始终不知道更晚的轮次。4 则忽略较早轮次的选票。
source: FastLeaderElection.lookForLeader
ensemble: { servers: 1, tickTime: 200, maxNotificationInterval: 400, spare: [3, 4], variants: [joiner-round-ignored], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 4] }
  - { at: 1s, reconfig: { add: [3, 4], through: 1, by: 1 } }
  - { at: 1.05s, restart: 1 }
breaks: [a leader is established]
until: 31s
