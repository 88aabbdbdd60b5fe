# All servers go back to a backup. It has the sessions of that time, and their ephemeral znodes.
zablab: 3
title:
  en: A backup is restored
  zh-CN: 从备份恢复
asks:
  en: >-
    All servers are restored from an older backup. What comes back, what is lost?
  zh-CN: 所有服务器从较早的备份恢复。什么会回来？什么会丢失？
answer:
  en: >-
    Old sessions and their ephemeral znodes (/lock) are back, until they expire. All writes since the backup are lost.
  zh-CN: 旧会话及其临时节点（/lock）都回来了，直到会话过期才消失。备份之后的写入全部丢失。
source: ZKDatabase.loadDataBase; ZooKeeperServer.createSessionTracker
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /lock, data: alice, ephemeral: true, by: alice, timeout: 4s } }
  - { at: 3s, delete: { path: /lock, by: alice } }
  - { at: 3.5s, killClient: { by: alice } }
  - { at: 4s, restoreDisk: all, asOf: 2s }
  - { at: 6s, expect: { value: { at: 3, path: /lock, is: alice } } }
expect:
  - { value: { at: 3, path: /lock, is: null } }
breaks:
  - nothing answered is lost
  - leader completeness
  - contiguity
  - primary integrity
  - restart preserves acknowledged state
  - agreement
  - prefix consistency
until: 12s
