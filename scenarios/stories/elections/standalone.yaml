# One disk instead of a quorum of disks: what is synced is done, what is not may be gone.
zablab: 3
title:
  en: One server alone
  zh-CN: 单机运行
asks:
  en: >-
    No other server votes or acknowledges. When does the one server answer a write, and what does a power cut leave of
    the next one?
  zh-CN: 没有投票，也没有确认。唯一的服务器何时应答一次写入？下一次写入途中断电，会剩下什么？
answer:
  en: >-
    It answers a write as soon as the write is synced to its own disk. /first was synced and survives the power cut;
    /second was not synced, so it is lost, and no client was promised it.
  zh-CN: 写入一同步到它自己的磁盘，它就应答。/first 已同步，断电后仍在；/second 尚未同步，因此丢失，也没有客户端得到过应答。
source: 'ZooKeeperServerMain; ZooKeeperServer.setupRequestProcessors: Prep, Sync, Final; SyncRequestProcessor.flush'
show: { headline: data }
bugs: fixed
ensemble: { servers: 1, standalone: true, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /first, value: '1', through: 1, session: kept } }
  - { after: clientAnswered by 1, wait: 1s, write: { path: /second, value: '2', through: 1, session: kept } }
  # 0.1 is the session, 0.2 /first. 0.3 is written, and waits for the disk to say so.
  - { after: appended by 1 with zxid 0.3, powerOff: 1, unsynced: lost }
  - { then: 1s, restart: 1 }
expect:
  - { mode: { 1: standalone } }
  - log: { 1: '0.2' }
    text:
      en: 'the log ends at 0.2: /first was answered once it was synced, and 0.3 never was'
      zh-CN: 日志以 0.2 结尾：/first 落盘之后才得到应答，而 0.3 从未落盘
  - { answered: [/first] }
  - { unanswered: [/second] }
  - { value: { at: 1, path: /first, is: '1' } }
  - { value: { at: 1, path: /second, is: null } }
until: 6s
