# Two threads of a follower write to one socket. In 3.8.0 nothing says which comes first, and the leader takes the
# first ACK for that of NEWLEADER.
zablab: 3
title:
  en: An ACK overtakes another
  zh-CN: 后发先至的 ACK
asks:
  en: >-
    1 has missed nine transactions, and 2 leads it alone. Release 3.8.0: nothing keeps the log writer of 1 from
    acknowledging the first of them before its main thread acknowledges NEWLEADER. What does 2 make of it, and what is
    different with 3, which lacks the same and runs 3.9.5?
  zh-CN: 1 缺九个事务，只有 2 来领导它。在 3.8.0 中，1 的日志线程可能抢在主线程确认 NEWLEADER 之前，先确认其中第一个事务。2 会怎么理解？换成同样落后、但运行 3.9.5 的 3，又有何不同？
answer:
  en: >-
    2 takes the early ACK for the answer to NEWLEADER, finds the wrong zxid in it, and 1 is never counted: 2 cannot
    lead. 3 runs 3.9.5, which sends the ACKs in the right order, so 2 leads with it.
  zh-CN: 2 把提前到来的 ACK 当作对 NEWLEADER 的应答，发现其中的 zxid 不对，1 始终没有被计入：2 无法领导。3 运行 3.9.5，按正确的顺序发送 ACK，于是 2 与它一起领导。
source: ZOOKEEPER-4685; Learner.syncWithLeader, Leader.waitForNewLeaderAck
ensemble:
  servers: [{ id: 1, log: 1.1-1.7 }, { id: 2, log: 1.1-1.16 }, { id: 3, log: 1.1-1.7 }]
  tickTime: 500
  initLimit: 6
  release: 3.8.0
  variants: [log-writer-first]
  clientExpiry: false
network: { partitions: stall }
disk: { append: 1us, sync: 1us }
steps:
  - { at: 0s, start: [1, 2] }
  - { after: protocolViolation by 2, wait: 2s, expect: { mode: { 1: looking, 2: looking } } }
  - { after: 2nd protocolViolation by 2, wait: 1s, expect: { epoch: { 2: 3 } } }
  # The same nine transactions, to a follower of 3.9.5: it logs what is committed before it acknowledges anything.
  - { at: 20s, kill: 1 }
  - { at: 20s, start: 3, release: 3.9.5 }
  - { after: leaderEstablished by 2, expect: { log: { 3: '1.16' } } }
expect:
  - { established: 2 }
  - { sync: { learner: 3, mode: DIFF, rule: inCommittedLog } }
  - { reached: [late NEWLEADER ACK not counted, elected but not established] }
  - { breaks: [no protocol violation] }
breaks: [no protocol violation, timeouts are kept]
until: 40s
