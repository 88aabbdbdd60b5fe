# A server comes back with an empty disk. It gets everything; but until then it has forgotten every promise it made.
zablab: 3
title:
  en: A disk is lost
  zh-CN: 丢了一块磁盘
asks:
  en: >-
    1 dies, its disk with it, and starts with an empty one under the same id. Why does it not lead, and how does it
    get its data back?
  zh-CN: 1 宕机，磁盘也坏了，换上空盘后以同一个 id 启动。它为什么不会成为领导者？数据怎样回来？
answer:
  en: >-
    3 leads already, and a server that starts follows a leader that works. 3 sends 1 all its data as a snapshot
    (SNAP).
  zh-CN: 3 已经在领导，而新启动的服务器会跟随正常工作的领导者。3 把全部数据作为快照发给 1（SNAP）。
source: FileTxnSnapLog.restore; LearnerHandler.syncFollower; ZOOKEEPER-261
bugs: fixed
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
  - { at: 2s, kill: 1 }
  - { at: 2s, loseDisk: 1 }
  - { at: 3s, expect: { log: { 1: 0 } } }
  - { at: 3s, start: 1 }
expect:
  - { established: 3 }
  - { followers: [1, 2] }
  - { sync: { learner: 1, mode: SNAP } }
  - { epoch: { running: 1 } }
  - { value: { at: 1, path: /x, is: '1' } }
until: 5s
