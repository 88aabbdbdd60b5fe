# One change adds the new server and removes the dead one, so there are never four voters.
zablab: 3
title:
  en: A dead server is replaced
  zh-CN: 替换一台已损坏的服务器
asks:
  en: Server 1 is gone for good. How does server 4 take its place?
  zh-CN: 服务器 1 再也回不来了。服务器 4 如何接替它？
answer:
  en: >-
    It starts and copies the history. Then one reconfig adds 4 and removes 1, and the ensemble again survives the loss
    of a server.
  zh-CN: 它先启动并复制历史。随后用一次 reconfig 加入 4、移除 1，集群便又能承受一台服务器的故障。
source: PrepRequestProcessor.pRequest2Txn, Leader.tryToCommit
ensemble: { servers: 3, spare: [4], tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 3 } }
  - { at: 2s, kill: 1 }
  - { at: 3s, start: 4 }
  - { at: 4s, reconfig: { add: [4], remove: [1], through: 3 } }
  - { at: 5s, kill: 2 }
  - { at: 6s, write: { path: /b, value: '2', through: 3 } }
expect:
  - { followers: [4] }
  - { answered: all }
  - { value: { at: running, path: /a, is: '1' } }
  - { value: { at: running, path: /b, is: '2' } }
until: 8s
