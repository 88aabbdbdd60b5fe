# Old and new servers work side by side: what each does at NEWLEADER differs, what they say to each other does not.
zablab: 3
title:
  en: A rolling upgrade
  zh-CN: 滚动升级
asks:
  en: >-
    Three servers of 3.8.0 become 3.9.5, one after the other, while clients write. Do the two releases understand each
    other?
  zh-CN: 三台 3.8.0 的服务器在客户端持续写入的同时依次升级到 3.9.5。两个版本能彼此理解吗？
answer:
  en: >-
    Yes: 3.8.0 and 3.9.5 work together during the upgrade. Every write is answered, and there is one election, when
    the leader is restarted last.
  zh-CN: 能：升级期间 3.8.0 与 3.9.5 可以一起工作。每次写入都得到应答，只在最后重启领导者时有一次选举。
source: Learner.syncWithLeader of 3.8.0 and 3.9.5; ZOOKEEPER-4785, 4394
ensemble: { servers: 3, tickTime: 500, release: 3.8.0, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 3 } }
  - { at: 2s, kill: 1 }
  - { at: 2.5s, write: { path: /b, value: '2', through: 3 } }
  - { at: 3s, start: 1, release: 3.9.5 }
  - { at: 5s, kill: 2 }
  - { at: 5.5s, write: { path: /c, value: '3', through: 1 } }
  - { at: 6s, start: 2, release: 3.9.5 }
  - { at: 8s, expect: { epoch: { running: 1 } } }
  - { at: 8s, kill: 3 }
  - { at: 9s, start: 3, release: 3.9.5 }
  - { at: 10.5s, write: { path: /d, value: '4', through: 1 } }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  - { epoch: { running: 2 } }
  - { answered: all }
  - { value: { at: running, path: /b, is: '2' } }
  - { value: { at: running, path: /c, is: '3' } }
  - { value: { at: running, path: /d, is: '4' } }
until: 13s
