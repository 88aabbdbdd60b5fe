zablab: 3
title:
  en: The epoch is stored before its history
  zh-CN: 纪元先于历史保存
asks:
  en: >-
    3 loses power while it synchronises, after it has stored the new epoch. Can it win the next election without the
    history?
  zh-CN: 服务器 3 在同步期间断电，此时它已经保存了新纪元。没有相应的历史，它能赢得下一次选举吗？
answer:
  en: Yes, by its epoch. It then makes 2 truncate 2.1 to 2.3, among them an answered write.
  zh-CN: 能，凭借它的纪元。随后它让 2 截断 2.1 到 2.3，其中包括一次已应答的写入。
source: ZOOKEEPER-4643, ZOOKEEPER-4785
ensemble: { servers: 3, tickTime: 200, variants: [ZOOKEEPER-4643], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 5ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 400ms, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, partition: [[2, 1], [3]] }
  - { at: 2.4s, write: { through: 2, path: /x, value: '2' } }
  - { at: 3s, partition: [[1, 3], [2]] }
  - { at: 4.18s, powerOff: 3, for: 1ms }
  - { at: 5s, partition: [[3, 2], [1]] }
breaks: [truncation durability, nothing answered is lost, leader completeness, contiguity]
until: 5.5s
