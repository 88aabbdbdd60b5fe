zablab: 3
title:
  en: A silent machine delays the election
  zh-CN: 无响应的机器拖延了选举
asks:
  en: >-
    Nothing answers at the address of 5. Now the leader crashes. How long do the other three need to elect a new one?
  zh-CN: 服务器 5 的地址上没有任何响应。这时领导者崩溃了。其余三台要多久才能选出新的领导者？
answer:
  en: About 31 s. Each dial to 5 holds up all votes until it times out.
  zh-CN: 大约 31 秒。每次连接 5 都会拖住所有选票，直到超时。
source: QuorumCnxManager.initiateConnectionAsync gives each dial a thread of its own (ZOOKEEPER-3756)
ensemble: { servers: 5, release: 3.5.7, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 10s, kill: 5 }
  - { at: 11s, partition: [[1, 2, 3, 4], [5]] }
  - { at: 60s, kill: 4 }
  - at: 64.5s
    expect:
      leader: none
      text: { en: 4.5 s after the crash there is still no leader, zh-CN: 崩溃 4.5 秒后仍然没有领导者 }
until: 120s
