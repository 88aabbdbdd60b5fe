zablab: 3
title:
  en: A late voter gets no answer
  zh-CN: 迟到的投票者得不到应答
asks:
  en: 1 and 2 restart while a change that adds 3 and 4 is pending. The election needs 1, 2 and 4. Does it end?
  zh-CN: 加入 3 和 4 的变更尚未完成时，1 和 2 重启了。选举需要 1、2 和 4。它能结束吗？
answer:
  en: >-
    No. A worse vote of the same round gets no answer, and puts off the resend of the server that receives it. So 2
    never has all the votes that it needs.
  zh-CN: 不能。同一轮次中较差的选票得不到应答，还会推迟接收者的重发。于是 2 始终凑不齐所需的选票。
source: FastLeaderElection.WorkerReceiver
ensemble:
  servers: 2
  tickTime: 200
  maxNotificationInterval: 400
  spare: [3, 4]
  variants: [late-voter-unanswered]
  clientExpiry: false
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 4] }
  - { at: 900ms, reconfig: { add: [3, 4], through: 2, by: 2 } }
  - { at: 910ms, kill: [1, 2] }
  - { at: 1s, settle: [1, 2, 4] }
decisions:
  - '2→1 NOTIFICATION #3: 2ms'
  - '2→4 connected election #3: 2ms'
  - '2→1 NOTIFICATION #6: 2ms'
breaks: [a leader is established]
until: 31s
