zablab: 3
title:
  en: A partition into equal halves
  zh-CN: 分区成相等的两半
asks:
  en: The network splits four servers one against three, and later two against two. Which side serves?
  zh-CN: 网络把四台服务器分成一对三，之后又分成二对二。哪一侧提供服务？
answer:
  en: >-
    Only a side with more than half of all voters: first the three, then neither half, not even that of the leader. An
    even number is as safe as an odd one, but survives no more failures than one server fewer.
  zh-CN: 只有拥有过半投票者的一侧：先是三台的一侧，之后两半都不行，领导者所在的一半也不行。偶数台与奇数台同样安全，但能容忍的故障并不比少一台时更多。
source: QuorumMaj.containsQuorum; Leader.lead
bugs: fixed
ensemble: { servers: 4, tickTime: 500 }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [[1], [2, 3, 4]] }
  - { at: 5s, expect: { mode: { 1: looking, 4: leader } } }
  - { at: 5s, partition: [[1, 2], [3, 4]] }
expect:
  - { mode: { running: looking } }
until: 10s
