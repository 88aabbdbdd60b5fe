zablab: 3
title:
  en: The election port is blocked
  zh-CN: 选举端口不通
asks:
  en: All three servers run, but a firewall blocks the election port (3888). Why is there no leader?
  zh-CN: 三台服务器都在运行，但防火墙封锁了选举端口（3888）。为什么没有领导者？
answer:
  en: >-
    Votes need the election port, and followers then need the quorum port (2888) of the leader. Open both between all
    servers, and check that none listens only on localhost. "Cannot open channel" is harmless for a minority that is
    down.
  zh-CN: 选票要经过选举端口，之后跟随者还要连接领导者的同步端口（2888）。请在所有服务器之间开放这两个端口，并确认没有服务器只监听 localhost。如果只是少数服务器停机，“Cannot open channel”并无害处。
source: QuorumCnxManager.connectOne; Learner.connectToLeader
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, blockPort: [1, 2], port: election, refuse: true }
  - { at: 0s, start: all }
  - { at: 5s, expect: { mode: { running: looking } } }
  - { at: 5s, heal: all }
expect:
  - { established: 3 }
until: 9s
