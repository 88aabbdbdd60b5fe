# Two round trips between the follower and its leader: REQUEST and PROPOSAL, ACK and COMMIT.
zablab: 3
title:
  en: One write
  zh-CN: 一次写入
asks:
  en: A client writes through a follower. What must have happened, and on how many disks, before it gets its answer?
  zh-CN: 客户端通过一台跟随者写入。在它得到完成的应答之前，必须发生什么？多少块磁盘上必须有这次写入？
answer:
  en: >-
    Two of the three servers must have the write on disk: then 3 commits it. The client gets its answer when its own
    server, 1, has heard of the commit.
  zh-CN: 三台服务器中必须有两台把写入存到磁盘，3 才提交。客户端所连的服务器 1 得知提交之后，客户端才得到应答。
source: >-
  DSN 2011, Phase 3; FollowerRequestProcessor, Leader.propose, SyncRequestProcessor, Leader.processAck,
  Leader.tryToCommit, Follower.processPacket
show: { headline: data }
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  # 1.1 is the client's session.
  - { at: 2s, write: { path: /x, value: '1', through: 1, session: kept } }
  - after: appended by 1 with zxid 1.2
    expect:
      unanswered: [/x]
      text:
        en: the PROPOSAL has come back to 1, and is not on its disk yet
        zh-CN: PROPOSAL 回到了 1，但还没有落盘
  - after: ackCounted by 3 with zxid 1.2
    expect:
      value: { at: running, path: /x, is: null }
      text:
        en: one ACK of three is too few, so no server has it in memory
        zh-CN: 三个 ACK 中只有一个，还不够：谁的内存里都没有它
  - after: committed by 3 with zxid 1.2
    expect:
      value: { at: 1, path: /x, is: null }
      text:
        en: '1 does not know yet: it learns of it by a COMMIT, which carries the zxid alone'
        zh-CN: 1 还不知道：它要等 COMMIT，而 COMMIT 只带 zxid
  - after: applied by 1 with zxid 1.2
    expect:
      value: { at: 1, path: /x, is: '1' }
      text: { en: only now does 1 answer its client, zh-CN: 直到此刻，1 才应答客户端 }
expect:
  - { established: 3 }
  - { answered: [/x] }
  - { log: { running: '1.2' } }
  - { value: { at: running, path: /x, is: '1' } }
until: 4s
