# What memory no longer holds may still be in the log on disk.
zablab: 3
title:
  en: A DIFF from the log on disk
  zh-CN: 取自磁盘日志的 DIFF
asks:
  en: 1 has missed 697 transactions, and 3 keeps only the last 500 in memory. Must it send everything?
  zh-CN: 1 缺了 697 个事务，而 3 的内存里只有最近 500 个。难道非得把一切都发过去吗？
answer:
  en: >-
    No: the log on the disk of 3 goes back further than its memory. 3 reads the missing transactions there and sends
    only those (DIFF).
  zh-CN: 不必：3 磁盘上的日志比内存中的更久远。它从磁盘读出所缺的事务，只发送这些（DIFF）。
source: LearnerHandler.syncFollower, ZKDatabase.getProposalsFromTxnLog; ZOOKEEPER-1413
bugs: fixed
ensemble: { servers: [{ id: 1, log: 1.1-1.3 }, { id: 2, log: 1.1-1.700 }, { id: 3, log: 1.1-1.700 }], tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: [2, 3] }
  - { after: leaderEstablished by 3, wait: 500ms, start: 1 }
expect:
  - { established: 3 }
  - { sync: { learner: 1, mode: DIFF, rule: onDisk } }
  - { log: { 1: { endsAt: '1.700', holds: ['1.4', '1.200', '1.201'] } } }
  - { reached: [synchronised from disk] }
until: 3s
