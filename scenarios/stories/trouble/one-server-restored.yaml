zablab: 3
title:
  en: One server is restored from a backup
  zh-CN: 单台服务器从备份恢复
asks:
  en: One server gets its old disk back while the others serve. Does that bring back a deleted znode?
  zh-CN: 其他服务器照常服务时，一台服务器换回了旧磁盘。被删除的节点会回来吗？
answer:
  en: >-
    No: it follows the leader, which sends it all that has happened since. To go back to a backup, stop all servers
    and restore it on each (see restored-backup).
  zh-CN: 不会：它跟随领导者，领导者把此后发生的一切发给它。要回到备份的状态，请停掉所有服务器并在每一台上恢复（见 restored-backup）。
source: LearnerHandler.syncFollower
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, data: old, by: alice, through: 2 } }
  - { at: 3s, delete: { path: /x, by: alice } }
  - { at: 4s, restoreDisk: 1, asOf: 2s }
expect:
  - { sync: { learner: 1, mode: DIFF } }
  - { node: { path: /x, at: running, exists: false } }
until: 6s
