# Five servers in a chain, 1-2-3-4-5: each reaches only its neighbours. A server passes on the best vote that it has
# heard of, whether or not it reaches that candidate.
zablab: 3
title:
  en: A partial partition prevents an election
  zh-CN: 部分网络分区使选举无法完成
asks:
  en: >-
    Five servers reach only their neighbours in a chain, so 2, 3 and 4 each reach a majority. Why is there no leader?
  zh-CN: 五台服务器连成一条链，各自只能联系相邻的服务器，因此 2、3、4 都能联系到多数派。为什么选不出领导者（没有 leader）？
answer:
  en: >-
    5 has the best vote, and the others pass it on without asking whom 5 can reach. But 5 reaches only 4, which is not
    a quorum, so no leader is elected until the network is repaired.
  zh-CN: 5 的选票最优，其他服务器照样转发它，并不关心 5 能联系到谁。但 5 只能联系到 4，不足法定人数，所以在网络修复之前选不出领导者。
source: FastLeaderElection.lookForLeader, totalOrderPredicate
bugs: fixed
ensemble: { servers: 5 }
steps:
  - { at: 0s, partition: [[1, 2], [2, 3], [3, 4], [4, 5]] }
  - { at: 0s, start: 5 }
  - { at: 20ms, start: 4 }
  - { at: 40ms, start: 3 }
  - { at: 60ms, start: 2 }
  - { at: 80ms, start: 1 }
expect:
  - { established: none }
  - { state: { 5: LOOKING } }
until: 20s
