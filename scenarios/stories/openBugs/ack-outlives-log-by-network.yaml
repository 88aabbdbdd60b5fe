zablab: 3
title:
  en: An answered write is lost with healthy disks
  zh-CN: 磁盘完好，已应答的写入却丢失
asks:
  en: Only two of five servers die, with healthy disks and no power failure. Can an answered write be lost?
  zh-CN: 五台服务器中只有两台宕机，磁盘完好，也没有断电。已应答的写入会丢失吗？
answer:
  en: Yes. The leader counted an ACK of 1, which had truncated that write again, so only 4 and 5 had it.
  zh-CN: 会。领导者计入了 1 的 ACK，而 1 已经把这次写入截掉了，所以只有 4 和 5 拥有它。
source: Leader.processAck, LearnerHandler.syncFollower
bugs: fixed
ensemble: { servers: 5, tickTime: 1000, initLimit: 5, variants: [ack-outlives-log] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /before, value: '0', through: 5, session: kept } }
  # 2 and 3 never get the next proposal. 4 gets it late.
  - { at: 1.5s, hold: [5, 2], message: { type: proposal }, as: two }
  - { at: 1.5s, hold: [5, 3], message: { type: proposal }, as: three }
  - { at: 1.5s, hold: [5, 4], message: { type: proposal }, as: four }
  - { at: 2s, write: { path: /x, value: '1', through: 5, session: kept } }
  # 1 has acknowledged it. It connects again, obeys TRUNC, and does not get the proposal a second time.
  - { at: 2.2s, hold: [5, 1], message: { type: proposal }, as: one }
  - { at: 2.2s, reset: [1, 5] }
  - { at: 3s, letGo: four }
  - { at: 3.5s, kill: [4, 5] }
expect:
  - { answered: [/x] }
  - { established: any }
  - { value: { at: running, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 10s
