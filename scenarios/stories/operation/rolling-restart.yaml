# Followers first, the leader last: one server is away at a time, and there is one election only.
zablab: 3
title:
  en: A rolling restart
  zh-CN: 滚动重启
asks:
  en: All three servers must be restarted, one after the other. In which order, and what do clients notice?
  zh-CN: 三台服务器要依次重启。按什么顺序？客户端会察觉到什么？
answer:
  en: >-
    The followers first and the leader last, so there is only one election. Clients notice a short wait, and every
    write is answered.
  zh-CN: 先重启跟随者，最后重启领导者，这样只需一次选举。客户端只感到短暂的等待，每次写入都得到应答。
source: QuorumPeer.start, LearnerHandler.syncFollower
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 3 } }
  - { at: 2s, kill: 1, for: 1s }
  - { at: 2.5s, write: { path: /b, value: '2', through: 3 } }
  - { at: 5s, kill: 2, for: 1s }
  - { at: 5.5s, write: { path: /c, value: '3', through: 3 } }
  - { at: 8s, expect: { epoch: { running: 1 } } }
  - { at: 8s, kill: 3, for: 1s }
  - { at: 10.5s, write: { path: /d, value: '4', through: 1 } }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  - { epoch: { running: 2 } }
  - { answered: all }
  - { value: { at: running, path: /b, is: '2' } }
  - { value: { at: running, path: /c, is: '3' } }
  - { value: { at: running, path: /d, is: '4' } }
  - { reached: [synchronised by DIFF] }
until: 13s
