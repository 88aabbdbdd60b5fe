zablab: 3
title:
  en: An ephemeral znode is still there after the expiry
  zh-CN: 会话过期之后临时节点仍然存在
asks:
  en: >-
    A client is told that its session has expired, and creates its ephemeral znode again. Can the old one still exist?
  zh-CN: 客户端得知会话已过期，于是重新创建它的临时节点。旧节点可能还在吗？
answer:
  en: >-
    Yes (NODEEXISTS), and it vanishes later: only the commit of the end of the session deletes it. A client can learn
    of the expiry earlier, by its own timer as here, or from a server just before that commit. Check the
    ephemeralOwner, wait for the deletion, and create it again.
  zh-CN: 可能（NODEEXISTS），而且它稍后会消失：只有会话结束被提交时它才被删除。客户端可能更早得知过期：像这里一样靠自己的计时器，或者在提交前一刻从服务器得知。请检查 ephemeralOwner，等它被删除后再创建。
source: SessionTrackerImpl.setSessionClosing; DataTree.killSession; ZOOKEEPER-4508
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /service, ephemeral: true, by: alice, through: 1, timeout: 6s } }
  - { at: 2s, kill: all, for: 9s }
  - { at: 13s, create: { path: /service, ephemeral: true, by: alice, through: 1 }, error: NODEEXISTS }
  - { at: 14s, expect: { node: { path: /service, at: running, exists: true } } }
expect:
  - { node: { path: /service, at: running, exists: false } }
until: 22s
