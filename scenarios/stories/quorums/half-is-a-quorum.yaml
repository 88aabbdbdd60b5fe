# What "more than half" is for: any two majorities share a server, any two halves need not.
zablab: 3
title:
  en: If half were a quorum
  zh-CN: 如果一半就算法定人数
asks:
  en: >-
    Four servers, two on each side of a split, and an injected bug: half of them count as a quorum. What goes wrong?
  zh-CN: 四台服务器，分区两侧各两台，并注入一个缺陷：一半就算法定人数。会出什么问题？
answer:
  en: >-
    Both sides elect a leader, 2 and 4, and each can confirm writes that the other never sees. That is why a quorum is
    more than half: two majorities always share a server.
  zh-CN: 两侧各选出一个领导者，2 和 4，各自都能确认对方看不到的写入。所以法定人数必须过半：任意两个多数必有共同的服务器。
source: 'QuorumMaj.containsQuorum: more than half'
bugs: fixed
ensemble: { servers: 4, variants: [half-is-a-quorum], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
breaks: [leadership uniqueness, quorum behind a decision, one elected leader per round]
until: 3s
