zablab: 3
title:
  en: Without forceSync
  zh-CN: 关闭 forceSync
asks:
  en: Is forceSync=no safe if all processes are killed, and if the power fails?
  zh-CN: 所有进程被杀死时，以及断电时，forceSync=no 安全吗？
answer:
  en: >-
    No. The default is yes: a server syncs its log before it acknowledges. With no, killed processes lose nothing, but
    a power failure of servers that acknowledged a write can lose it.
  zh-CN: 不安全。默认值是 yes：服务器先把日志刷到磁盘再确认。设为 no 时，进程被杀死不会丢数据，但确认过写入的服务器断电就可能丢失它。
source: FileTxnLog.commit; forceSync in the ZooKeeper Administrator's Guide
bugs: fixed
ensemble: { servers: 3, forceSync: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 1 } }
  - { at: 2s, restart: all }
  - { at: 3s, expect: { value: { at: running, path: /a, is: '1' } } }
  - { at: 3s, write: { path: /b, value: '1', through: 1 } }
  - { at: 4s, powerOff: all, unsynced: lost, for: 1s }
expect:
  - { value: { at: 3, path: /b, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity, restart preserves acknowledged state]
until: 7s
