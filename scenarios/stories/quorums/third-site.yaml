zablab: 3
title:
  en: A third site, and followers that lose each other
  zh-CN: 第三个机房，以及互不相通的跟随者
asks:
  en: >-
    Three data centres have one server each. The link between the two followers fails, and both still reach the
    leader. What happens?
  zh-CN: 三个数据中心各有一台服务器。两个跟随者之间的链路中断，但它们都还能连上领导者。会发生什么？
answer:
  en: >-
    Nothing: followers talk only to the leader, so all clients keep reading and writing the same data. Any two
    connected sites are a quorum; but if the leader fails too, 1 and 2 cannot elect another until their link is back.
  zh-CN: 什么也不会发生：跟随者只与领导者通信，所有客户端继续读写同一份数据。任意两个相通的机房都构成法定人数；但如果领导者也故障，1 和 2 在链路恢复之前选不出新的领导者。
source: Follower.followLeader; QuorumMaj.containsQuorum
bugs: fixed
ensemble: { servers: 3, tickTime: 500 }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [1, 2] }
  - { at: 5s, write: { path: /x, value: '1', through: 1 } }
  - { at: 6s, expect: { value: { at: 2, path: /x, is: '1' } } }
  - { at: 6s, expect: { epoch: { running: 1 } } }
  - { at: 6s, kill: 3 }
  - { at: 9s, expect: { leader: none } }
  - { at: 9s, heal: all }
expect:
  - { established: 2 }
until: 11s
