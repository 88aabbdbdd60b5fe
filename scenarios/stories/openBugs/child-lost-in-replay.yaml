zablab: 3
title:
  en: A replay loses a child
  zh-CN: 重放丢失了子节点
asks:
  en: >-
    While 1 writes a snapshot, /a is deleted and created again with a child. Then 1 restarts. Is its tree that of the
    others?
  zh-CN: 服务器 1 写快照期间，/a 被删除，又连同一个子节点重新创建。随后 1 重启。它的树与其他服务器的一样吗？
answer:
  en: No. The snapshot already has /a/a, so the replay does not add it to the children of the new /a.
  zh-CN: 不一样。快照里已经有 /a/a，所以重放时没有把它加入新 /a 的子节点列表。
source: DataTree.createNode
bugs: fixed
ensemble: { servers: 3, snapCount: 8, variants: [child-lost-in-replay] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 900ms, slowDisk: 1, latency: 1s, operations: [save] }
  - { at: 1s, create: { path: /a, by: alice, through: 2 } }
  - { every: 20ms, from: 1.02s, times: 6, create: { path: /b, sequential: true, by: alice } }
  - { after: snapshotTaken by 1 with reason snapCount, delete: { path: /a, by: alice } }
  - { then: 20ms, create: { path: /a, by: alice } }
  - { then: 20ms, create: { path: /a/a, by: alice } }
  - { at: 4s, restart: 1 }
  - { at: 7s, create: { path: /c, by: alice } }
breaks: [equal trees]
until: 8s
