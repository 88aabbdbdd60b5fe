zablab: 3
title:
  en: An uncommitted write on a minority survives
  zh-CN: 只在少数服务器上的未提交写入得以保留
asks:
  en: >-
    Only the leader and one follower of five have logged a write when the leader crashes. Is it kept or discarded, and
    how does the new leader know?
  zh-CN: 领导者崩溃时，五台中只有它和一个跟随者记录了某次写入。这次写入是保留还是丢弃？新领导者怎么知道？
answer:
  en: >-
    The new leader need not know: the best log of the electing majority wins, and all of it is committed. So a write on a majority
    always survives, and one on a minority only if a server that has it takes part (else see resync-trunc). Both are
    right, as the client got no answer.
  zh-CN: 它不需要知道：参与选举的多数中最新的日志胜出，其全部内容都被提交。所以多数服务器上的写入总能保留；少数服务器上的写入只有在持有者参与选举时才保留（否则见 resync-trunc）。两种结果都正确，因为客户端没有得到应答。
source: FastLeaderElection.totalOrderPredicate; Leader.lead
bugs: fixed
ensemble: { servers: 5, tickTime: 500 }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 5 } }
  - { at: 2s, partition: [[1, 5], [1, 2, 3, 4]] }
  - { at: 2s, write: { path: /x, value: '1', through: 5, session: kept } }
  - { at: 2.1s, powerOff: 5 }
  - { at: 2.1s, kill: 4 }
expect:
  - { established: 1 }
  - { unanswered: [/x] }
  - { value: { at: running, path: /x, is: '1' } }
until: 12s
