zablab: 3
title:
  en: A server that lists itself as 0.0.0.0 cannot join
  zh-CN: 把自己写成 0.0.0.0 的服务器无法加入
asks:
  en: 2 and 3 have a leader. 1 starts later, and its zoo.cfg has 0.0.0.0 as its own address. Does it join?
  zh-CN: 2 和 3 已经有领导者。1 稍后启动，它的 zoo.cfg 把自己的地址写成 0.0.0.0。它能加入吗？
answer:
  en: >-
    No. The server with the larger id must dial back, and it dials the address that 1 has sent: 0.0.0.0, which is
    itself. So 1 gets no vote and stays LOOKING.
  zh-CN: 不能。编号较大的服务器必须回连，而它连接的是 1 发来的地址 0.0.0.0，也就是它自己。所以 1 收不到选票，一直处于 LOOKING。
source: ZOOKEEPER-2164, QuorumCnxManager.handleConnection
ensemble: { servers: 3, release: 3.5.7 }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3] }
  - at: 5s
    start: 1
    zooCfg: |
      tickTime=2000
      initLimit=10
      syncLimit=5
      dataDir=/data
      clientPort=2181
      server.1=0.0.0.0:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888
expect:
  - { state: { 1: LOOKING } }
until: 90s
