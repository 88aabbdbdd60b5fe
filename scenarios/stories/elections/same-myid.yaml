zablab: 3
title:
  en: Servers with the same myid
  zh-CN: myid 相同的服务器
asks:
  en: All three servers have myid 1. Can they elect a leader?
  zh-CN: 三台服务器的 myid 都是 1。它们能选出领导者吗？
answer:
  en: >-
    No: votes count by id. Each takes the line server.1 for its own, so nothing listens at the election addresses of 2
    and 3, and connections there are refused. A server that cannot bind the address exits. Give each its own myid.
  zh-CN: 不能：选票按 id 计数。每台都把 server.1 那一行当作自己的，所以 2 和 3 的选举地址上无人监听，连接会被拒绝。无法绑定该地址的服务器会退出。请给每台各自的 myid。
source: QuorumCnxManager.Listener; QuorumPeerConfig.setupMyId
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all, myid: 1 }
expect:
  - { leader: none }
  - { state: { 2: down, 3: down } }
until: 5s
