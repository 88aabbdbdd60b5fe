zablab: 3
title:
  en: A corrupt transaction log
  zh-CN: 事务日志损坏
asks:
  en: A record in the log of one server is corrupt. Why does it not start, and how is it repaired?
  zh-CN: 一台服务器的日志里有一条记录损坏了。它为什么启动不了？怎样修复？
answer:
  en: >-
    It cannot load its database, and exits; the leader does not repair it. Check that the others have a leader, then
    move its version-2 directories away and keep myid: it starts empty, and gets a snapshot.
  zh-CN: 它无法加载数据库，于是退出；领导者不会修复它。先确认其他服务器有领导者，再移走它的 version-2 目录并保留 myid：它以空数据启动，并得到一份快照。
source: FileTxnLog.FileTxnIterator.next; Troubleshooting in the ZooKeeper Administrator's Guide
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 3 } }
  - { at: 2s, kill: 1 }
  - { at: 2s, flipByte: 1, of: { record: 1 } }
  - { at: 3s, start: 1 }
  - { at: 4s, expect: { state: { 1: down } } }
  - { at: 4s, loseDisk: 1 }
  - { at: 4s, start: 1 }
expect:
  - { sync: { learner: 1, mode: SNAP } }
  - { value: { at: 1, path: /x, is: '1' } }
until: 6s
