zablab: 3
title:
  en: A write waits for removed servers
  zh-CN: 写入等待已被移除的服务器
asks:
  en: >-
    A write is proposed while the members change to 3 and 4, and then 2 crashes. Both new members run. Is the write
    committed?
  zh-CN: 成员正在改为 3 和 4 时，有一次写入被提议，随后 2 崩溃。两个新成员都在运行。这次写入会提交吗？
answer:
  en: >-
    Never: 1.5 still needs a quorum of the old members. 3 checks only the new ones, so it does not step down either.
  zh-CN: 永远不会：1.5 仍然需要旧成员的法定人数。3 只检查新成员，所以也不会卸任。
source: Leader.lead
bugs: fixed
ensemble: { servers: 3, spare: [4], variants: [old-quorum-still-needed] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [2, 3, 4] }
  - { at: 1s, write: { path: /a, value: 1, through: 3, client: 2, session: kept } }
  - { at: 2s, reconfig: { members: [3, 4], through: 3 } }
  - { after: appended by 2 with zxid 1.4, write: { path: /a, value: 2, through: 3, client: 2, session: kept } }
  - { after: ackSent by 2 with zxid 1.4, kill: 2 }
breaks: [a request is answered]
until: 800s
