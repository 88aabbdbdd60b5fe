# Weights decide who counts. A server of weight 0 votes, but no server may vote for it, and its acknowledgements weigh
# nothing.
zablab: 3
title:
  en: Votes that weigh nothing
  zh-CN: 没有分量的选票
asks:
  en: >-
    4 and 5 have weight 0, the others 1. 5 has the largest id: does it lead? And when 1 and 2 fail, are 3, 4 and 5 a
    quorum?
  zh-CN: 4 和 5 的权重为 0，其余为 1。5 的 id 最大：它会成为领导者吗？1 和 2 故障后，3、4、5 算法定人数吗？
answer:
  en: >-
    No: a server of weight 0 cannot lead, so 3 leads. And 3, 4 and 5 are not a quorum, because together they have only
    1 of the 3 votes that count.
  zh-CN: 不会：权重为 0 的服务器不能领导，所以 3 领导。3、4、5 也不构成法定人数，因为 3 份权重中它们总共只有 1 份。
source: 'QuorumHierarchical.containsQuorum; FastLeaderElection.totalOrderPredicate: weight 0'
bugs: fixed
ensemble: { servers: 5, groups: [[1, 2, 3, 4, 5]], weights: { 4: 0, 5: 0 }, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, expect: { established: 3 } }
  - { at: 2s, write: { path: /x, value: '1', through: 5 } }
  - { at: 3s, expect: { value: { at: running, path: /x, is: '1' } } }
  - { at: 3s, kill: [1, 2] }
  - { at: 8s, expect: { leader: none } }
  - { at: 8s, start: 1 }
expect:
  - { established: 3 }
  - { epoch: { 1: 2, 3: 2, 4: 2, 5: 2 } }
until: 22s
