# The article opens on this run. It is long enough for three kills, each at most 5 s after the one before.
zablab: 3
title:
  en: A client that keeps writing
  zh-CN: 不停写入的客户端
asks:
  en: A client writes twice a second. Do all servers log these writes?
  zh-CN: 客户端每秒写入两次。所有服务器都会记下这些写入吗？
answer:
  en: Yes. 5 leads, and sends each write to all its followers.
  zh-CN: 会。5 是领导者，它把每次写入发给所有跟随者。
source: DSN 2011, Phase 3
bugs: fixed
ensemble: { servers: 5 }
steps:
  - { at: 0s, start: all }
  # In the picture, the client is beside server 3.
  - { at: 600ms, open: { through: 3 } }
  - { every: 500ms, from: 700ms, times: 33, write: { path: /x, value: '1', session: kept } }
expect:
  - { established: 5 }
  - { log: { running: '1.34' } }
until: 17s
