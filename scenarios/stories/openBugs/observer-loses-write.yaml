zablab: 3
title:
  en: A promoted observer loses an answered write
  zh-CN: 被提升的观察者丢失已应答的写入
asks:
  en: >-
    A change makes observer 5 one of three voters, and then one of those dies. Is the answered write to /x still
    there?
  zh-CN: 一次变更让观察者 5 成为三个投票者之一，随后其中一台宕机。已应答的 /x 写入还在吗？
answer:
  en: No. 5 acknowledged the history with /x without logging it, and leads without it.
  zh-CN: 不在了。5 确认了包含 /x 的历史，却没有写入日志，之后它在缺少 /x 的情况下成为领导者。
source: Learner.syncWithLeader
bugs: fixed
ensemble: { servers: [3, 4, 5], observers: [5], spare: [6], tickTime: 200, variants: [observer-acks-without-log] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [3, 4, 5, 6] }
  - { at: 450ms, open: { through: 4 } }
  - { at: 500ms, cut: [4, 6] }
  - { at: 500ms, hold: [4, 5], message: { type: inform }, as: late }
  - { at: 550ms, write: { path: /x, value: '1', through: 4, session: kept } }
  - { at: 600ms, reconfig: { members: [3, 5, 6], through: 4, by: 2 } }
  - { at: 1.3s, restart: 4 }
  - { after: handedOver by 4, wait: 100ms, kill: 3 }
expect:
  - { answered: [/x] }
  - { established: 5 }
  - { value: { at: 5, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 6s
