zablab: 3
title:
  en: The disk of the leader is full
  zh-CN: 领导者的磁盘写满
asks:
  en: >-
    The leader cannot write its transaction log: no space is left. Do the others take over, and is data lost?
  zh-CN: 领导者无法写事务日志：磁盘没有空间了。其他服务器会接替吗？数据会丢失吗？
answer:
  en: >-
    It steps down, and exits if it is elected again; the others take over, and no answered write is lost. Before 3.4.9
    it kept pinging and blocked them (zookeeper-2247). Set autopurge.purgeInterval: by default old files are never
    deleted.
  zh-CN: 它会卸任，再次当选则退出；其他服务器接替，已应答的写入不会丢失。在 3.4.9 之前，它会继续发送心跳，使其他服务器无法接替（zookeeper-2247）。请设置 autopurge.purgeInterval：默认从不删除旧文件。
source: SyncRequestProcessor.run; ZooKeeperCriticalThread; ZOOKEEPER-2247
ensemble: { servers: 3, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 1, session: kept } }
  - { at: 2s, fillDisk: 3 }
  - { at: 2s, write: { path: /b, value: '1', through: 1, session: kept } }
expect:
  - { established: any }
  - { value: { at: 2, path: /a, is: '1' } }
until: 4s
