# An acknowledgement counts by the id of its server, and outlives the log that it speaks for: with honest disks an
# answered write is lost.
zablab: 3
title:
  en: An ACK outlives its log
  zh-CN: 日志已截断，ACK 仍算数
asks:
  en: >-
    1 logs a write, acknowledges it, is restarted, and must cut it from its log before it is sent again. The leader
    still counts the old ACK. Which servers have the write when the client gets its answer?
  zh-CN: 1 记下一次写入并确认，随后重启，又被要求先把它从日志中截掉、再重新接收。领导者却仍把旧的 ACK 算在内。客户端得知写入完成时，究竟谁手里有它？
answer:
  en: >-
    Only the leader, 3: 1 had removed the write again when its old ACK was counted. When 3 stops, the write is lost,
    although the client had its answer.
  zh-CN: 只有领导者 3：旧的 ACK 被计入时，1 已经删去了这次写入。3 停止后，写入就丢失了，尽管客户端已被告知成功。
source: Leader.processAck (acknowledgements by sid), LearnerHandler.syncFollower
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ack-outlives-log], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 3 } }
  - { at: 1.5s, write: { path: /before, value: '0', through: 3, session: kept } }
  - { at: 2s, cut: [2, 3] }
  - { at: 2s, slowDisk: 3, latency: 400ms, operations: [sync] }
  - { at: 2.1s, write: { path: /x, value: '1', through: 3, session: kept } }
  - { after: ackSent by 1 with zxid 1.3, wait: 1ms, kill: 1 }
  - { after: ackSent by 1 with zxid 1.3, wait: 2ms, start: 1 }
  - { after: truncated by 1, wait: 2ms, kill: 1 }
  - { after: 2nd clientAnswered by 1, wait: 1ms, powerOff: 3, unsynced: lost }
  - { after: 2nd clientAnswered by 1, wait: 100ms, heal: all }
  - { after: 2nd clientAnswered by 1, wait: 100ms, start: 1 }
expect:
  - { established: any }
  - { answered: [/x] }
  - { value: { at: running, path: /before, is: '0' } }
  - { value: { at: running, path: /x, is: null } }
  - { reached: [history truncated] }
  - { breaks: [nothing answered is lost] }
breaks: [nothing answered is lost, leader completeness, contiguity]
until: 10s
