zablab: 3
title:
  en: Hierarchical quorums
  zh-CN: 分层法定人数
asks:
  en: >-
    Nine servers are in three groups, one for each data centre. How many make a quorum, and may a whole group fail?
  zh-CN: 九台服务器分成三个组，每个数据中心一组。多少台构成法定人数？整个组可以故障吗？
answer:
  en: >-
    A quorum is a majority within each of a majority of the groups: here 2 + 2 of nine, and 3 + 3 for three groups of
    five. So a whole group may fail; but the number alone does not decide, and 3 + 1 + 1 are not a quorum.
  zh-CN: 法定人数是多数个组各自的多数：这里是九台中的 2 + 2；三组各五台时是 3 + 3。所以整个组可以故障；但台数本身不起决定作用，3 + 1 + 1 就不是法定人数。
source: QuorumHierarchical.containsQuorum
bugs: fixed
ensemble: { servers: 9, groups: [[1, 2, 3], [4, 5, 6], [7, 8, 9]] }
steps:
  - { at: 0s, start: [1, 2, 4, 5] }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
  - { at: 2s, expect: { answered: [/x] } }
  - { at: 2s, kill: 4 }
  - { at: 4s, start: [3, 7] }
expect:
  - { established: none }
until: 6s
