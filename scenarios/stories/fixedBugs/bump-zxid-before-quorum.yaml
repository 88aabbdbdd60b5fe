zablab: 3
title:
  en: If a leader took its epoch too early
  zh-CN: 如果领导者过早采用新纪元
asks:
  en: >-
    1 is elected, puts epoch 3 into its last zxid, and never gets a quorum. What happens when it follows another
    leader?
  zh-CN: 服务器 1 当选后把纪元 3 写进自己最后的 zxid，却始终没有得到法定人数。它跟随另一个领导者时会怎样？
answer:
  en: It reports 3.0, so it seems to have all earlier transactions. Its DIFF has only 3.1, and it never gets 2.1.
  zh-CN: 它报告 3.0，看上去拥有此前的全部事务。它收到的 DIFF 只含 3.1，始终得不到 2.1。
source: ZOOKEEPER-790; Leader.lead
ensemble: { servers: 3, tickTime: 200, variants: [bump-zxid-before-quorum], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 500ms, partition: [[1], [2, 3]] }
  - { at: 2s, partition: [[3, 1], [2]] }
  - { at: 3.5s, partition: [[1], [2], [3]] }
  - { at: 4s, write: { through: 3, path: /x, value: '1' } }
  - { after: epochProposed by 1, cut: [1, 2] }
  - { at: 4s, partition: [[2, 1], [3]] }
  - { at: 5s, partition: [[2, 3], [1]] }
  - { at: 7s, write: { through: 3, path: /x, value: '1' } }
  - { at: 7s, partition: [[1, 3], [2]] }
breaks: [history consistency, total order, prefix consistency, contiguity, restart preserves acknowledged state]
until: 8.5s
