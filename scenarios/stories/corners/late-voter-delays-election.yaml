zablab: 3
title:
  en: A late voter delays an election
  zh-CN: 迟到的投票者拖慢了选举
asks:
  en: >-
    4 and 5 die. 2 and 3 look for a leader first, and 1 joins their round 3.5 s later. How long does the election then
    take?
  zh-CN: 4 和 5 宕机。2 和 3 先开始寻找领导者，3.5 秒后 1 才加入它们的轮次。此后选举还要多久？
answer:
  en: >-
    Over 6 s, although all three are connected. The worse vote of 1 gets no answer, and each time it puts off the
    resend of the others.
  zh-CN: 超过 6 秒，尽管三台都已连通。1 较差的选票得不到应答，而且每次都会推迟其他服务器的重发。
source: FastLeaderElection.WorkerReceiver, lookForLeader; late-voter-unanswered in docs/reference/open-bugs.md
bugs: fixed
ensemble: { servers: 5, tickTime: 1000, initLimit: 8 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /before, value: '0', through: 5, session: kept } }
  # From the next proposal on, nothing reaches 2, 3 and 4, so 2 and 3 give up after syncLimit.
  - { at: 1.5s, hold: [5, 2], message: { type: proposal }, as: two }
  - { at: 1.5s, hold: [5, 3], message: { type: proposal }, as: three }
  - { at: 1.5s, hold: [5, 4], message: { type: proposal }, as: four }
  - { at: 2s, write: { path: /x, value: '1', through: 5, session: kept } }
  # 1 connects again and never gets NEWLEADER, so it gives up only after initLimit.
  - { at: 2.2s, hold: [5, 1], message: { type: proposal }, as: one }
  - { at: 2.2s, reset: [1, 5] }
  - { at: 3.5s, kill: [4, 5] }
  - at: 16.3s
    expect:
      leader: none
      text: { en: 6 s after 1 has joined there is still no leader, zh-CN: 1 加入 6 秒后仍然没有领导者 }
expect:
  - { established: 3 }
until: 20s
