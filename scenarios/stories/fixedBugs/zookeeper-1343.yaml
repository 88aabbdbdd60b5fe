zablab: 3
title:
  en: A promised epoch is proposed again
  zh-CN: 已被承诺的纪元再次被提议
asks:
  en: 1 proposes epoch 2 and is never established. Then it follows 3. Which epoch does 3 propose?
  zh-CN: 服务器 1 提议了纪元 2，却始终未能确立。随后它跟随 3。3 提议哪个纪元？
answer:
  en: Epoch 2 again, although 1 reports that it has accepted it. It should be 3.
  zh-CN: 还是纪元 2，尽管 1 报告自己已经接受过它。本应是纪元 3。
source: ZOOKEEPER-1343
ensemble: { servers: 3, tickTime: 200, syncLimit: 3, variants: [ZOOKEEPER-1343], clientExpiry: false }
network: { latency: 10ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 600ms, partition: [[3], [1, 2]] }
  - { at: 1.4s, partition: [[2], [1, 3]] }
breaks: [a new epoch is higher]
until: 4s
