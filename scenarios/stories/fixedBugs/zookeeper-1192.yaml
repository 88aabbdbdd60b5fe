zablab: 3
title:
  en: A leader continues without a quorum
  zh-CN: 领导者没有法定人数仍然继续
asks:
  en: >-
    6 is elected, and loses its quorum before its epoch is accepted. Others elect 5. What does 6 do when its wait
    times out?
  zh-CN: 服务器 6 当选，却在纪元被接受之前失去了法定人数。其他服务器选出了 5。6 等待超时后会怎么做？
answer:
  en: It continues with 2 and 7, three of seven. So 5 and 6 both have epoch 2.
  zh-CN: 它带着 2 和 7 继续，只有七台中的三台。于是 5 和 6 都拥有纪元 2。
source: ZOOKEEPER-1192
bugs: fixed
ensemble: { servers: 7, tickTime: 200, variants: [ZOOKEEPER-1192] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 200ms, kill: [1, 3] }
  - { at: 400ms, kill: 7, for: 1s }
  - { at: 500ms, kill: 4 }
  - { at: 1s, kill: 5 }
  - { at: 1.2s, start: [1, 3, 4, 5] }
breaks: [leadership uniqueness]
until: 3.5s
