zablab: 3
title:
  en: The followers die, one after the other
  zh-CN: 跟随者相继宕机
asks:
  en: Is there an election when a follower dies? Does a healthy leader serve when both followers are dead?
  zh-CN: 跟随者宕机会引发选举吗？两个跟随者都宕机后，健康的领导者还提供服务吗？
answer:
  en: >-
    There is no election while the leader keeps a quorum, and writes continue; only the loss of the leader or of its
    quorum causes one. Without a quorum it steps down within a tick, or after syncLimit if the followers are only
    silent, and serves not even reads.
  zh-CN: 只要领导者还有法定人数，就不会选举，写入照常进行；只有失去领导者或其法定人数才会引发选举。没有法定人数时，它在一个 tick 内退位（跟随者只是沉默时则在 syncLimit 之后），连读请求也不再处理。
source: Leader.lead
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: 1 }
  - { at: 2s, write: { path: /x, value: '1', through: 3 } }
  - { at: 3s, expect: { epoch: { running: 1 } } }
  - { at: 3s, kill: 2 }
expect:
  - { answered: [/x] }
  - { mode: { 3: looking } }
until: 6s
