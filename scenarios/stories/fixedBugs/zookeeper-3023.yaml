zablab: 3
title:
  en: A follower serves before it has applied the history
  zh-CN: 跟随者尚未应用历史便开始服务
asks:
  en: 1 catches up by a DIFF with 1.4. Has it applied that when it begins to serve clients?
  zh-CN: 服务器 1 通过含有 1.4 的 DIFF 追上进度。它开始服务客户端时，应用了这个事务吗？
answer:
  en: No. 1.4 is in its log, but another thread applies it only after UPTODATE.
  zh-CN: 没有。1.4 已在日志里，但要到 UPTODATE 之后才由另一个线程应用。
source: ZOOKEEPER-3023
ensemble: { servers: 2, variants: [ZOOKEEPER-3023], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 2s, restart: 1 }
  - { at: 2s, write: { through: 2, path: /x, value: '1' } }
breaks: [history is applied before serving]
until: 3s
