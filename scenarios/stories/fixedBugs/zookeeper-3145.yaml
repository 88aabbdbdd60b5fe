zablab: 3
title:
  en: A replayed end of a session skips a parent
  zh-CN: 重放会话结束时漏掉了父节点
asks:
  en: A session with the ephemeral /a ends while 1 writes a snapshot. Then 1 restarts. Is its tree that of the others?
  zh-CN: 服务器 1 写快照期间，拥有临时节点 /a 的会话结束了。随后 1 重启。它的树与其他服务器的一样吗？
answer:
  en: No. The snapshot already lacks /a, so the replay finds nothing to delete, and does not update the parent.
  zh-CN: 不一样。快照里已经没有 /a，所以重放时没有可删除的节点，也就没有更新父节点。
source: ZOOKEEPER-3145
ensemble: { servers: 3, snapCount: 2, variants: [ZOOKEEPER-3145], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, by: 1, through: 3, ephemeral: true } }
  - { at: 2s, slowDisk: 1, latency: 200ms, operations: [save] }
  - { at: 2s, set: { path: /a, data: '1', by: 2, through: 3 } }
  - { at: 2.1s, closeSession: { by: 1 } }
  - { at: 3s, restart: 1 }
  - { at: 4s, closeSession: { by: 2 } }
breaks: [equal trees]
until: 4.5s
