# One thread of the leader waits, as for the lock in ZOOKEEPER-2201. Another thread sends the pings.
zablab: 3
title:
  en: The leader hangs, but still pings
  zh-CN: 领导者卡住，但仍在发送心跳
asks:
  en: >-
    The thread of the leader that proposes writes is stuck, as in the deadlock at PagerDuty (ZOOKEEPER-2201). Why is no
    new leader elected?
  zh-CN: 领导者负责提议写入的线程卡住（假死），就像 PagerDuty 遇到的死锁（ZOOKEEPER-2201）。为什么没有选出新的领导者？
answer:
  en: >-
    Its main thread still sends pings, so the followers see nothing wrong, while it commits nothing. Writes succeed
    again only after the leader is restarted.
  zh-CN: 它的主线程仍在发送心跳，所以跟随者看不出异常，而它什么都不提交。只有重启领导者之后，写入才会恢复。
source: Leader.lead; PrepRequestProcessor.run; ZOOKEEPER-2201
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, hang: leader, thread: prep }
  - { at: 2s, write: { path: /x, value: '1', through: 1 } }
  - { at: 30s, expect: { established: 3 } }
  - { at: 30s, expect: { unanswered: [/x] } }
  - { at: 30s, restart: 3 }
expect:
  - { outage: { atLeast: 29s } }
until: 32s
