zablab: 3
title:
  en: If observers counted for quorums
  zh-CN: 如果观察者也计入法定人数
asks:
  en: 2 loses contact with the other voters, and keeps observer 4. Does it step down?
  zh-CN: 服务器 2 与其他投票者失去联系，只剩观察者 4。它会卸任吗？
answer:
  en: No, it counts 4 as its quorum. 1 leads 3 in a newer epoch, and their write never reaches 2 and 4.
  zh-CN: 不会，它把 4 算进了法定人数。1 在更新的纪元里领导 3，它们的写入始终到不了 2 和 4。
source: Leader.processAck, Leader.lead
bugs: fixed
ensemble: { servers: 4, observers: [4], tickTime: 200, maxNotificationInterval: 1000, variants: [observers-count] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 100ms, partition: [[3], [1, 2, 4]] }
  - { at: 3s, cut: [1, 2] }
  - { at: 4s, heal: all }
  - { at: 5s, write: { through: 1, path: /x, value: '1' } }
breaks: [a write reaches every server]
until: 68s
