zablab: 3
title:
  en: Two restarts, two leaders
  zh-CN: 两次重启，两个领导者
asks:
  en: >-
    2 acknowledges a change that removes it and 1, and crashes. Cut off from the new members, it starts twice. Can it
    lead the old members?
  zh-CN: 服务器 2 确认了一次移除它和 1 的成员变更，随后崩溃。它与新成员隔离，又先后启动了两次。它能领导旧成员吗？
answer:
  en: >-
    Yes: the first start deletes the file of the pending change, so after the second, 2 knows only the old members. It
    leads 1 while 3 still leads 4, and lacks the answered write to /x.
  zh-CN: 能：第一次启动删除了记录待定变更的文件，所以第二次启动后 2 只知道旧成员。它领导 1，而 3 仍在领导 4；已应答的对 /x 的写入不在它那里。
source: QuorumPeerMain.runFromConfig
ensemble: { servers: 3, spare: [4], variants: [restart-forgets-pending] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3, 4] }
  - { at: 1s, reconfig: { members: [3, 4], through: 3 } }
  - { after: ackSent by 2 with zxid 1.2, kill: 2 }
  - { at: 2s, write: { path: /x, value: '1', through: 3 } }
  - { at: 3s, partition: [[1, 2], [3, 4]] }
  - { at: 4s, start: 2 }
  - { at: 5s, restart: 2 }
  - { at: 5s, start: 1 }
breaks:
  - one elected leader per round
  - nothing answered is lost
  - leader completeness
  - contiguity
  - no leader under an older configuration
until: 7s
