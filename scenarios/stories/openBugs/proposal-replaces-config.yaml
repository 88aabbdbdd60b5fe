zablab: 3
title:
  en: A proposed configuration replaces a committed one
  zh-CN: 提议中的配置顶替了已提交的配置
asks:
  en: >-
    While 2 reconnects, leader 3 commits the members 3, 4 and 5. It proposes 1, 2 and 3 again before 2 is up to date,
    and crashes. Can 2 lead without 4 and 5?
  zh-CN: 服务器 2 重连期间，领导者 3 提交了成员 3、4、5。它在 2 完成同步之前又提议改回 1、2、3，随后崩溃。没有 4 和 5，2 能成为领导者吗？
answer:
  en: >-
    Yes: 2 has the committed configuration only as pending, and the proposal overwrites it. So 2 leads 1 while 5 leads
    4, and lacks the answered write to /x.
  zh-CN: 能：已提交的配置在 2 那里只是待定配置，被新的提议覆盖了。于是 2 领导 1，而 5 领导 4；已应答的对 /x 的写入不在 2 那里。
source: Learner.syncWithLeader, QuorumPeer.setLastSeenQuorumVerifier
ensemble: { servers: 3, spare: [4, 5], variants: [proposal-replaces-config] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 500ms, start: [4, 5] }
  - { at: 1.5s, create: { path: /a, through: 3 } }
  # 2 and 3 acknowledge the first change, which then waits for 4 or 5. 1 never sees it.
  - { at: 2s, hold: [3, 1], message: { type: proposal }, as: one }
  - { at: 2s, hold: [4, 3], message: { type: ack }, as: four }
  - { at: 2s, hold: [5, 3], message: { type: ack }, as: five }
  - { at: 2.3s, reconfig: { members: [3, 4, 5], through: 3 } }
  # The commit comes after the election of 2, and before its synchronisation.
  - { at: 2.5s, hold: [2, 3], message: { type: followerInfo }, as: two }
  - { at: 2.6s, reset: [2, 3] }
  - { at: 3.2s, letGo: four }
  - { at: 3.2s, letGo: five }
  - { at: 3.5s, hold: [2, 3], message: { type: ack }, as: history }
  - { at: 3.6s, letGo: two }
  # Only 2 gets the second change.
  - { at: 4s, partition: [[1, 2, 3], [4, 5]] }
  - { at: 4.2s, reconfig: { members: [1, 2, 3], through: 3 } }
  - { at: 4.5s, kill: [1, 3] }
  - { at: 5s, restart: [4, 5] }
  - { at: 7s, write: { path: /x, value: '1', through: 5, client: 2 } }
  - { at: 8s, start: 1 }
breaks:
  - leadership uniqueness
  - configurations form a chain
  - nothing answered is lost
  - leader completeness
until: 10s
