zablab: 3
title:
  en: A server cannot join a healthy leader
  zh-CN: 服务器无法加入正常的领导者
asks:
  en: >-
    Leader 4 is cut off while it proposes to add 5 and 6, and the others elect 3. Does 4 follow 3 when the network
    heals?
  zh-CN: 领导者 4 在提议加入 5 和 6 时被隔离，其余服务器选出了 3。网络恢复后，4 会跟随 3 吗？
answer:
  en: >-
    No. It waits until a quorum of its pending configuration follows 3, too, although that change was never committed.
    It stays LOOKING.
  zh-CN: 不会。它要等到待定配置的法定人数也跟随 3，尽管那次变更从未提交。它一直处于 LOOKING。
source: FastLeaderElection.getVoteTracker
ensemble: { servers: [2, 3, 4], spare: [5, 6], variants: [pending-blocks-joining], clientExpiry: false, clientWaits: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 0s, create: { path: /a, by: 1, data: '0' } }
  - { at: 1s, partition: [[2, 3], [4, 5, 6]], for: 10s }
  - { at: 1s, reconfig: { add: [5, 6], through: 4, by: 1 } }
breaks: [a write reaches every server]
until: 757s
