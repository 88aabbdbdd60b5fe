zablab: 3
title:
  en: A joiner with a longer log blocks the election
  zh-CN: 日志更长的加入者阻碍选举
asks:
  en: Leader 3 restarts while a change that adds 4 is pending. The election needs the vote of 4. Does it end?
  zh-CN: 加入 4 的变更尚未完成时，领导者 3 重启了。选举需要 4 的选票。它能结束吗？
answer:
  en: No. 4 cannot be a candidate yet, and votes for no server whose log is shorter than its own.
  zh-CN: 不能。4 还不能当候选者，又不肯投给日志比自己短的服务器。
source: FastLeaderElection.getInitLastLoggedZxid
ensemble: { servers: 3, tickTime: 200, maxNotificationInterval: 400, spare: [4], variants: [joiner-ahead-blocks] }
network: { latency: 1ms }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [4], remove: [1], through: 3, by: 2 } }
  - { at: 1s, start: 4 }
  - { at: 2s, reconfig: { members: [2, 3, group.1=2:3, weight.2=3, weight.3=1], through: 3, by: 1 } }
  - { at: 2s, cut: [2, 3], for: 1s }
  - { at: 2s, kill: 1 }
  - { at: 4s, reconfig: { members: [1, 2, 3, 4], through: 3, by: 1 } }
  - { after: proposed by 3 with epoch 3, restart: 3 }
breaks: [a leader is established]
until: 34s
