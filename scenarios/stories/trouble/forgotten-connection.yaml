zablab: 3
title:
  en: A firewall forgets an idle election connection
  zh-CN: 防火墙遗忘了空闲的选举连接
asks:
  en: >-
    A firewall or NAT silently drops the idle connection between two followers. Later the leader dies. Why do two
    healthy servers elect no leader?
  zh-CN: 防火墙或 NAT 悄悄丢弃了两个跟随者之间的空闲连接。之后领导者宕机。两台健康的服务器为什么选不出领导者？
answer:
  en: >-
    Election connections are idle between elections and have no timeout, so votes vanish in the dead one until TCP
    gives up, after about 15 minutes. Set tcpKeepAlive=true (off by default), with probes more frequent than the
    firewall forgets; or restart one server.
  zh-CN: 选举连接在两次选举之间是空闲的，也没有超时，所以选票消失在失效的连接里，直到约 15 分钟后 TCP 放弃。请设置 tcpKeepAlive=true（默认关闭），并让探测间隔短于防火墙的空闲时限；或者重启其中一台。
source: QuorumCnxManager.setSockOpts; ZOOKEEPER-1748; tcp_retries2 of Linux
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, forget: [1, 2] }
  - { at: 10s, kill: 3 }
  - { at: 900s, expect: { established: none } }
expect:
  - { established: any }
until: 1020s
