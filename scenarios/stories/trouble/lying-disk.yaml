# Each server syncs before it acknowledges, but the disks only say that they have.
zablab: 3
title:
  en: The disks lie about fsync
  zh-CN: 磁盘谎报 fsync
asks:
  en: >-
    The disks keep writes in a volatile cache and ignore fsync, much as with forceSync=no. Can a power failure lose an
    answered write?
  zh-CN: 磁盘把写入留在易失的写缓存里并忽略 fsync，效果与 forceSync=no 相近。断电会丢失已应答的写入吗？
answer:
  en: >-
    Yes, if the servers that had it lose power together: /x is gone, and no server notices. A crash of the processes
    alone would lose nothing.
  zh-CN: 会，只要拥有这次写入的服务器同时断电：/x 丢失，而且没有服务器察觉。如果只是进程崩溃，则什么都不会丢。
source: FileTxnLog.commit; forceSync in the ZooKeeper Administrator's Guide
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, ignoreSyncs: all }
  - { at: 2s, write: { path: /x, value: '1', through: 1 } }
  - { at: 3s, powerOff: all, for: 1s }
expect:
  - { value: { at: 3, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 6s
