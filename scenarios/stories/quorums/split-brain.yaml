# A leader on the side of the minority, and no server that can inform it. Both sides take writes; only one can answer
# them.
zablab: 3
title:
  en: Split brain?
  zh-CN: 脑裂了吗？
asks:
  en: '5 leads. The network splits: 5 and 1 here, 2, 3 and 4 there. Each side is asked to write. Can both succeed?'
  zh-CN: 5 是领导者。网络分区：一侧是 5 和 1，另一侧是 2、3、4。两侧都收到写请求。会不会两边都成功？
answer:
  en: >-
    No: a write needs three of the five servers, and only one side can have three. The side of 2, 3 and 4 elects 4 and
    writes; the write on the side of 5 is never answered and disappears.
  zh-CN: 不会：写入需要五台服务器中的三台，而只有一侧能有三台。2、3、4 一侧选出 4 并完成写入；5 一侧的写入得不到应答，最后消失。
source: Leader.tryToCommit, Leader.lead; DSN 2011, Phase 3
bugs: fixed
ensemble: { servers: 5, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /before, value: '0', through: 1 } }
  - { at: 1.5s, open: { through: 5 } }
  - { at: 2s, partition: [[1, 5], [2, 3, 4]] }
  - { at: 3s, write: { path: /old, value: '1', through: 5, session: kept } }
  - { at: 3.5s, expect: { established: 5 } }
  - { at: 6s, expect: { established: 4 } }
  - { at: 6s, expect: { state: { 1: LOOKING, 5: LOOKING } } }
  - { at: 6.5s, write: { path: /new, value: '2', through: 2, client: 2 } }
  - { at: 8s, expect: { answered: [/new] } }
  - { at: 8s, heal: all }
expect:
  - { established: 4 }
  - { followers: [1, 2, 3, 5] }
  - { epoch: { running: 2 } }
  - { unanswered: [/old] }
  - { value: { at: running, path: /before, is: '0' } }
  - { value: { at: running, path: /new, is: '2' } }
  - { value: { at: running, path: /old, is: null } }
  - { sync: { learner: 5, mode: SNAP, rule: otherEpoch } }
  - { reached: [stepped down, a proposal is lost] }
until: 20s
