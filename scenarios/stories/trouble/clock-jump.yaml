zablab: 3
title:
  en: The clock jumps
  zh-CN: 时钟跳变
asks:
  en: The system time of servers jumps by a minute. Do sessions expire, or is there an election?
  zh-CN: 服务器的系统时间跳变了一分钟。会话会过期吗？会发生选举吗？
answer:
  en: >-
    No: timeouts use a monotonic clock, and writes are ordered by zxid, so the clocks need not agree. Old releases
    measured timeouts by the system time: see zookeeper-1366.
  zh-CN: 不会：超时用单调时钟计量，写入按 zxid 排序，所以各台的时钟不必一致。旧版本用系统时间计量超时：见 zookeeper-1366。
source: Time.currentElapsedTime
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /lock, ephemeral: true, by: alice } }
  - { at: 2s, clock: 3, jump: 60s }
  - { at: 4s, clock: 1, jump: -60s }
expect:
  - { session: { alice: connected } }
  - { epoch: { running: 1 } }
until: 12s
