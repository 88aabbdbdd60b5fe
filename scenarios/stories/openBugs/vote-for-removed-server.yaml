zablab: 3
title:
  en: A vote for a removed server
  zh-CN: 投给已移除服务器的选票
asks:
  en: 3 is removed, and a second change would add it again. 2 and 3 restart before others hear of it. Do 2 and 4 elect a leader?
  zh-CN: 3 被移除，第二次变更又要把它加回来。其他服务器得知之前，2 和 3 重启了。2 和 4 能选出领导者吗？
answer:
  en: No. 2 adopts the vote of 3 for itself, and keeps it. For 4, 3 is not a voter, so it ignores all that 2 sends.
  zh-CN: 不能。2 接受了 3 投给自己的选票，并一直保留。在 4 看来 3 没有投票权，所以它忽略 2 发来的一切。
source: FastLeaderElection.lookForLeader, FastLeaderElection.validVoter
ensemble:
  servers: 3
  spare: [4, 5]
  tickTime: 200
  maxNotificationInterval: 400
  variants: [vote-for-removed-server]
network: { latency: 1ms }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3, 4] }
  - { at: 500ms, kill: 3, for: 1s }
  - { at: 1s, start: 1 }
  - { at: 2s, reconfig: { members: [2, 4, 5], through: 2, by: 2 } }
  - { at: 2.07s, reconfig: { add: [3], remove: [2], through: 2, by: 2 } }
  - { after: 3rd proposed by 2, restart: [2, 3] }
breaks: [a leader is established]
until: 32s
