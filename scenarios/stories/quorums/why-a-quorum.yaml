# The first lesson: an election, a crash, a split, two writes. Each step waits for what the one before has led to.
zablab: 3
title:
  en: What a quorum is for
  zh-CN: 法定人数有什么用
asks:
  en: >-
    The leader crashes, then the network splits, and each side is asked to save a colour. Which colour do all five
    have in the end?
  zh-CN: 领导者崩溃，随后网络分区，两侧各收到一次写入颜色的请求。最后五台服务器上是哪种颜色？
answer:
  en: >-
    Blue: three of five servers saved it, and three are a quorum. Red was saved by two, so its client got no answer,
    and red is removed when the network heals.
  zh-CN: 蓝色（blue）：五台中有三台保存了它，三台就是法定人数。红色（red）只有两台保存，所以客户端没有得到应答，网络恢复后红色被删除。
source: QuorumMaj.containsQuorum; DSN 2011, Phases 1 to 3
show: { headline: data }
bugs: fixed
ensemble: { servers: 5, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all, apart: 1s }
  - { after: learnerReady by 5, wait: 1s, kill: 3 }
  - { after: leaderEstablished by 5, wait: 500ms, start: 3 }
  - { after: learnerReady by 3, wait: 500ms, open: { through: 5 } }
  - { then: 500ms, partition: [[1, 5], [2, 3, 4]] }
  - { then: 500ms, write: { path: /colour, value: red, through: 5, session: kept } }
  - { after: leaderEstablished by 4, wait: 500ms, expect: { unanswered: [/colour] } }
  - { then: 0s, write: { path: /colour, value: blue, through: 4, client: 2 } }
  - { after: clientAnswered by 2, wait: 1s, heal: all }
expect:
  - { established: 4 }
  - { followers: [1, 2, 3, 5] }
  - { epoch: { running: 3 } }
  - { value: { at: running, path: /colour, is: blue } }
  - { reached: [stepped down, a proposal is lost] }
until: 13s
