zablab: 3
title:
  en: An election ends before the votes agree
  zh-CN: 选票尚未一致，选举便已结束
asks:
  en: Two servers start a millisecond apart, and each votes for itself. When does 2 decide?
  zh-CN: 两台服务器相隔一毫秒启动，各自投给自己。2 何时作出决定？
answer:
  en: >-
    As soon as it has a vote from each voter, although the votes differ. It is LEADING without the votes of a quorum.
  zh-CN: 一收齐每个投票者的选票就决定，尽管选票并不一致。它没有得到法定人数的选票就进入了 LEADING。
source: ZOOKEEPER-975
ensemble: { servers: 2, variants: [ZOOKEEPER-975], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2], apart: 1ms }
expect:
  - { state: { 1: FOLLOWING, 2: LEADING } }
breaks: [quorum behind a decision]
until: 100ms
