# The counterpart of leader-crash-after-quorum. Had one PROPOSAL arrived, the write might survive: both would be
# right.
zablab: 3
title:
  en: The leader crashes before a quorum has the write
  zh-CN: 法定人数尚未记下写入，领导者便崩溃
asks:
  en: >-
    The leader has logged a write, but its PROPOSAL reaches no other server before it crashes. Is it right that the
    write vanishes?
  zh-CN: 领导者已记下一次写入，但 PROPOSAL 还没有到达任何服务器，它就崩溃了。这次写入消失，对吗？
answer:
  en: >-
    Yes. Only one disk of three had the write, so no client got an answer to it, and the others may continue without
    it.
  zh-CN: 是的。三块磁盘中只有一块有这次写入，没有客户端被告知成功，其余服务器可以不带它继续。
source: 'DSN 2011, Phase 1: the initial history of an epoch; Leader.tryToCommit, SyncRequestProcessor.flush'
show: { headline: data }
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /first, value: '1', through: 3, session: kept } }
  - { after: clientAnswered by 1, wait: 100ms, partition: [[3], [1, 2]] }
  - { then: 100ms, write: { path: /second, value: '2', through: 3, session: kept } }
  - after: logSynced by 3 with zxid 1.3
    expect:
      log: { 1: '1.2', 2: '1.2', 3: '1.3' }
      text:
        en: 3 has 1.3 on disk; its PROPOSALs to 1 and 2 do not get through
        zh-CN: 1.3 在 3 上已经落盘；发给 1 和 2 的 PROPOSAL 无法送达
  - { then: 0s, powerOff: 3, unsynced: lost }
expect:
  - { established: 2 }
  - { followers: [1] }
  - { state: { 3: down } }
  - { epoch: { 3: 1, running: 2 } }
  - { log: { 3: '1.3', running: '1.2' } }
  - { value: { at: running, path: /first, is: '1' } }
  - { unanswered: [/second] }
  - value: { at: running, path: /second, is: null }
    text:
      en: >-
        /second has vanished, and rightly: one disk of three is not a quorum, so no client ever got an answer to it
      zh-CN: /second 消失了，而且理应如此：三块磁盘中的一块不是法定人数，没有谁得到过它已完成的应答
until: 20s
