zablab: 3
title:
  en: A replayed delete leaves an old pzxid
  zh-CN: 重放的删除留下了旧的 pzxid
asks:
  en: Observer 4 writes a snapshot while /c is deleted, and restarts from it. Is its tree that of its leader?
  zh-CN: 观察者 4 在 /c 被删除期间写了快照，之后从它重启。它的树与领导者的一样吗？
answer:
  en: No. The snapshot already lacks /c, so the replayed delete does not update the pzxid of the parent.
  zh-CN: 不一样。快照里已经没有 /c，所以重放删除时没有更新父节点的 pzxid。
source: ZOOKEEPER-3125
ensemble: { servers: [3, 4], observers: [4], snapCount: 2, variants: [ZOOKEEPER-3125], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: 3 }
  - { at: 0s, restart: 4 }
  - { at: 1s, create: { path: /b, by: 1, data: '0' } }
  - { at: 1s, create: { through: 3, path: /c } }
  - { at: 1s, delete: { through: 3, path: /c } }
  - { at: 2s, create: { path: /b, by: 1, data: '0' }, optional: true }
  - { at: 2s, restart: 4 }
breaks: [equal trees]
until: 2.5s
