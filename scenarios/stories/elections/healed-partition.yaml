# The side with a quorum continues, the other waits; when the network heals there is nothing to undo.
zablab: 3
title:
  en: A minority comes back
  zh-CN: 少数派归来
asks:
  en: >-
    The network is split when the servers start: 1 and 2 here, 3, 4 and 5 there. What do 1 and 2 do, and what when it
    heals?
  zh-CN: 服务器启动时网络已经分区：一侧是 1 和 2，另一侧是 3、4 和 5。1 和 2 会怎样？网络恢复之后又会怎样？
answer:
  en: >-
    1 and 2 are only two of five, so they elect no leader and serve no client. When the network heals, they follow 5,
    the leader of the other side.
  zh-CN: 1 和 2 只是五台中的两台，所以选不出领导者，也不为客户端服务。网络恢复后，它们跟随另一侧的领导者 5。
source: 'FastLeaderElection.lookForLeader: FOLLOWING and LEADING notifications'
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4, 5]] }
  - { at: 100ms, start: all }
  - { at: 4s, expect: { leader: 5 } }
  - { at: 4s, expect: { state: { 1: LOOKING, 2: LOOKING } } }
  - { at: 5s, heal: all }
expect:
  - { leader: 5 }
  - { followers: [1, 2, 3, 4] }
until: 12s
