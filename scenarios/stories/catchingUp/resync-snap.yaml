# The same lag as in `resync-disk`, with the log on disk turned off: only everything helps.
zablab: 3
title:
  en: Too far behind for a DIFF
  zh-CN: 落后太多，DIFF 无能为力
asks:
  en: >-
    1 has missed 697 transactions. 3 remembers the last 500, and may not read its log for others (snapshotSizeFactor
    −1). What can it send?
  zh-CN: 1 缺了 697 个事务。3 只记得最近 500 个，又不许为别人读磁盘上的日志（snapshotSizeFactor 为 −1）。它能发什么？
answer:
  en: >-
    It sends all its data as one snapshot (SNAP). What 1 lacks is older than the 500 transactions that 3 keeps in
    memory.
  zh-CN: 它把全部数据作为一份快照发送（SNAP）。1 所缺的事务，比 3 保留在内存中的 500 个更早。
source: LearnerHandler.syncFollower; DSN 2011, Phase 2
bugs: fixed
ensemble:
  servers: [{ id: 1, log: 1.1-1.3 }, { id: 2, log: 1.1-1.700 }, { id: 3, log: 1.1-1.700 }]
  tickTime: 500
  snapshotSizeFactor: -1
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: [2, 3] }
  - { after: leaderEstablished by 3, wait: 500ms, start: 1 }
expect:
  - { established: 3 }
  - { sync: { learner: 1, mode: SNAP, rule: tooOld } }
  - { value: { at: 1, path: /1.700, is: '1.700' } }
  - log: { 1: { endsAt: '1.3' } }
    text:
      en: 'the log of 1 still ends with 1.3: the snapshot holds the rest'
      zh-CN: 1 的日志仍止于 1.3：其余都在快照里
  - { reached: [synchronised by SNAP] }
until: 3s
