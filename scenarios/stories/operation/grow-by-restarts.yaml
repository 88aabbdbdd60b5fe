zablab: 3
title:
  en: 'From three to five by restarts: a write is lost'
  zh-CN: 靠重启从三台扩到五台：写入丢失
asks:
  en: >-
    All servers stop and get a list of five. 3 lacks the last write, and starts first with the new 4 and 5. What
    becomes of it?
  zh-CN: 所有服务器停机并换成五台的列表。缺少最后一次写入的 3 与新的 4、5 先启动。那次写入会怎样？
answer:
  en: >-
    It is lost, although it was committed: 3, 4 and 5 are a majority without a server that has it, and 1 and 2 must
    take their history. Start the old servers first, add one server at a time, or use reconfig.
  zh-CN: 它虽已提交，还是丢了：3、4、5 构成多数，其中没有一台有它，1 和 2 只能接受它们的历史。请先启动旧服务器，或每次只加一台，或使用 reconfig。
source: FastLeaderElection.lookForLeader; LearnerHandler.syncFollower
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, { id: 3, members: [1, 2, 3] }, 4, 5]
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 1s, start: 3 }
  - { at: 2s, kill: 3 }
  - { at: 2s, write: { path: /x, value: '1', through: 2 } }
  - { at: 3s, kill: [1, 2] }
  - { at: 4s, start: [3, 4, 5], members: [1, 2, 3, 4, 5] }
  - { at: 6s, start: [1, 2], members: [1, 2, 3, 4, 5] }
expect:
  - { established: 3 }
  - { value: { at: 2, path: /x, is: null } }
breaks: [nothing answered is lost, leader completeness, contiguity, truncation durability]
until: 8s
