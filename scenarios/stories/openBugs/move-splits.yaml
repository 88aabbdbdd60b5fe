zablab: 3
title:
  en: A move to new servers ends with two leaders
  zh-CN: 迁移到新服务器后出现两位领导者
asks:
  en: All three members are replaced in one change, and no server restarts twice. Can the ensemble split?
  zh-CN: 一次变更替换全部三个成员，而且没有服务器重启两次。集群会分裂吗？
answer:
  en: Yes. New members activate the change before it is committed, and the old members elect their own leader.
  zh-CN: 会。新成员在变更提交之前就启用了它，而旧成员另选了一位领导者。
source: Learner.syncWithLeader
bugs: fixed
ensemble: { servers: 3, spare: [4, 5, 6], variants: [activated-before-commit] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [4, 5, 6] }
  - { at: 10s, partition: [[2, 5], [1, 3, 4, 6]], for: 10s }
  - { at: 20s, reconfig: { members: [4, 5, 6] } }
  - { after: 3rd ackCounted by 3, partition: [[1], [2, 3, 4, 5, 6]], for: 10s }
  - { at: 30.1s, partition: [[1, 2, 5], [3, 4, 6]], for: 10s }
  - { at: 40s, restart: 1 }
  - { at: 70s, write: { through: 1, path: /x, value: '1' } }
  - { at: 80s, kill: [1, 2, 3] }
breaks:
  [configurations form a chain, leadership uniqueness, agreement, prefix consistency, primary integrity, nothing answered is lost,
   leader completeness, one transaction per zxid, log matching, restart preserves acknowledged state, equal trees, no leader under an older configuration]
until: 80.001s
