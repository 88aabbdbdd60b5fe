zablab: 3
title:
  en: An old write overwrites a newer one
  zh-CN: 旧的写入覆盖了较新的写入
asks:
  en: >-
    A write of a client is delayed between server 1 and the leader. The client writes again through 2, and returns to 1.
    Is the old write refused?
  zh-CN: 客户端的一次写入在服务器 1 和领导者之间被延迟。客户端通过 2 再次写入，然后回到 1。旧的写入会被拒绝吗？
answer:
  en: No. When the leader prepares it, the session belongs to 1 again, so /x gets the old value.
  zh-CN: 不会。领导者准备这次写入时，会话又属于 1 了，于是 /x 得到了旧值。
source: Leader.revalidateSession, SessionTrackerImpl.checkSession
bugs: fixed
ensemble: { servers: 3, variants: [returned-session-writes] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, through: 1, by: 1 } }
  - { at: 2s, delay: [1, 3], latency: 1s, for: 10ms }
  - { at: 2s, set: { path: /x, data: old, through: 1, by: 1 } }
  - { at: 2.1s, set: { path: /x, data: new, through: 2, by: 1 } }
  - { at: 2.2s, get: { path: /x, through: 1, by: 1 } }
decisions: ['queue 3 prep #4: 1ms']
expect:
  - { value: { at: running, path: /x, is: old } }
breaks: [writes keep their client order]
until: 4s
