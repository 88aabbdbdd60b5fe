zablab: 3
title:
  en: A server cannot cut what a snapshot has brought
  zh-CN: 服务器无法截断快照带来的事务
asks:
  en: >-
    Server 1 gets 1.4 in a snapshot from a leader that dies before it is established. The next leader ends at 1.3. Can
    1 follow it?
  zh-CN: 服务器 1 从一份快照得到 1.4，而发来快照的领导者未及确立就停机了。下一任领导者止于 1.3。1 能跟随它吗？
answer:
  en: >-
    No. It is sent a TRUNC to 1.3, has no log to cut, and exits with code 13. It does so again after a restart.
  zh-CN: 不能。它收到截断到 1.3 的 TRUNC，却没有可截断的日志，于是以退出码 13 退出。重启之后仍然如此。
source: Learner.syncWithLeader, FileTxnLog.truncate
bugs: fixed
ensemble:
  servers: [1, { id: 2, zxid: '1.3' }, { id: 3, zxid: '1.3' }, { id: 4, zxid: '1.3' }, { id: 5, zxid: '1.4' }]
  tickTime: 200
  variants: [trunc-after-snap]
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [1, 4, 5] }
  - { after: ackEpochSent by 4, slowDisk: 4, latency: 1s, optional: true }
  - { after: syncReceived by 4, powerOff: 4 }
  - { after: newLeaderAckSent by 1, kill: [1, 5] }
  - { at: 1s, slowDisk: 4, latency: 1ms }
  - { at: 1s, start: [2, 3, 4] }
  - { at: 2s, start: 1 }
  - { at: 3s, restart: 1 }
breaks: [no protocol violation]
until: 4s
