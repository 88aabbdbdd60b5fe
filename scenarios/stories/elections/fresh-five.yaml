# The textbook election: every server that comes changes the minds of those before it, until there are enough to
# decide.
zablab: 3
title:
  en: Five fresh servers, one after another
  zh-CN: 五台全新的服务器依次启动
asks:
  en: >-
    All five histories are empty, and 5 has the largest id. Which server leads, and does that change when 5 arrives?
  zh-CN: 五台服务器的历史都是空的，5 的编号最大。哪台服务器会成为领导者？5 到来之后会变吗？
answer:
  en: >-
    1, 2 and 3 were the first three of five to start, and three are enough to elect: 3 has the largest id of them.
    When 4 and 5 arrive, 3 already leads, and a new server follows a leader that works.
  zh-CN: 五台中最先启动的三台是 1、2、3，三台就足以选举，其中 3 的编号最大。4 和 5 到来时，3 已经在领导，而新来的服务器会跟随正常工作的领导者。
source: FastLeaderElection.lookForLeader, FastLeaderElection.totalOrderPredicate
show: { layers: [votes, logs, clients] }
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all, apart: 1s }
  - { at: 1.9s, expect: { state: { running: LOOKING }, unless: a quorum has started } }
expect:
  - { leader: first quorum }
  - { followers: everyone else }
