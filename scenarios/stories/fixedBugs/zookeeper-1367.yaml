zablab: 3
title:
  en: A follower misses a session
  zh-CN: 跟随者漏掉了一个会话
asks:
  en: A client opens a session while 1 is down. 1 catches up by DIFF. Does it know the session?
  zh-CN: 服务器 1 停机期间，有客户端打开了会话。1 通过 DIFF 追上进度。它知道这个会话吗？
answer:
  en: >-
    No: the session does not reach its table of sessions. If 1 became leader, it would never expire it, and /b would
    stay.
  zh-CN: 不知道：这个会话没有进入它的会话表。假如 1 成为领导者，它永远不会让该会话过期，/b 会一直留着。
source: ZOOKEEPER-1367
ensemble: { servers: 3, variants: [ZOOKEEPER-1367], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, by: 1, through: 3 } }
  - { at: 2s, kill: 1, for: 1s }
  - { at: 2s, create: { path: /b, by: 2, through: 3, ephemeral: true } }
  - { at: 4s, create: { path: /c, by: 1 } }
breaks: [equal trees]
until: 4.5s
