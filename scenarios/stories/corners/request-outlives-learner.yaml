zablab: 3
title:
  en: A write outlives its follower
  zh-CN: 跟随者已宕机，写入仍然生效
asks:
  en: The leader reads a forwarded write only when the follower that sent it is dead. Is the write committed?
  zh-CN: 领导者读到一次转发的写入时，转发它的跟随者已经宕机。这次写入会被提交吗？
answer:
  en: >-
    Yes: the leader proposes whatever is in its queue. The client has lost its connection, and /x is written all the
    same.
  zh-CN: 会：领导者会提议队列中的所有写入。客户端失去了连接，/x 却照样写入了。
source: LearnerHandler.run, Leader.submitLearnerRequest
bugs: fixed
ensemble: { servers: 3, tickTime: 500 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 1 } }
  - { at: 2s, pause: 3, for: 100ms }
  - { at: 2.01s, write: { path: /x, value: '1', through: 1, session: kept } }
  - { at: 2.05s, kill: 1 }
expect:
  - { value: { at: running, path: /x, is: '1' } }
until: 3s
