zablab: 3
title:
  en: A snapshot takes longer than initLimit
  zh-CN: 快照耗时超过 initLimit
asks:
  en: >-
    The leader dies. Two of three servers are up, but the follower needs a large snapshot. Why does the elected leader
    give up?
  zh-CN: 领导者宕机。三台中还有两台在运行，但跟随者需要一个很大的快照。当选的领导者为什么放弃？
answer:
  en: >-
    A follower must receive and save the snapshot within initLimit × tickTime, or the leader drops it. Without a
    quorum the leader gives up too, and elections repeat until a synchronisation is in time. Raise initLimit, or keep
    less data.
  zh-CN: 跟随者必须在 initLimit × tickTime 之内接收并保存快照，否则领导者会断开它。没有法定人数时领导者也会放弃，选举反复进行，直到某次同步按时完成。请调大 initLimit，或者减少数据量。
source: Leader.waitForNewLeaderAck; Learner.syncWithLeader
bugs: fixed
ensemble:
  servers: [1, { id: 2, log: '1.1-1.600' }, { id: 3, log: '1.1-1.600' }]
  tickTime: 500
  initLimit: 4
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 1s, kill: 3 }
  - { at: 1s, start: 1 }
  - { at: 1.1s, slowDisk: 1, latency: 3s, operations: [save] }
  - { at: 4s, expect: { established: none } }
  - { at: 4s, expect: { sync: { learner: 1, mode: SNAP } } }
expect:
  - { established: any }
until: 9s
