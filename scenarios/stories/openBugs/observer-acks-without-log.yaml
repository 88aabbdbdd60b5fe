zablab: 3
title:
  en: A promoted observer loses a committed change
  zh-CN: 被提升的观察者丢失已提交的变更
asks:
  en: >-
    A change makes observer 5 a voter, and its acknowledgement helps to commit that change. Does 5 have the change
    when it leads?
  zh-CN: 一次变更让观察者 5 成为投票者，它的确认促成了这次变更的提交。5 成为领导者时还有这次变更吗？
answer:
  en: >-
    No. As an observer it acknowledged without logging. It leads epoch 3 with a history that ends at 1.1, although 1.2
    was committed.
  zh-CN: 没有。它作为观察者，没有写日志就发出了确认。它领导纪元 3 时历史止于 1.1，而 1.2 已经提交。
source: Learner.syncWithLeader
ensemble: { servers: [3, 4, 5], observers: [5], tickTime: 200, spare: [6, 7], variants: [observer-acks-without-log] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [3, 4, 5, 6] }
  - { at: 500ms, reconfig: { members: [3, 5, 6], through: 4, by: 2 } }
  - { at: 500ms, cut: [4, 6] }
  - { at: 1s, restart: 4 }
  - { after: handedOver by 4, wait: 100ms, kill: 3 }
breaks: [leader completeness, contiguity]
until: 5s
