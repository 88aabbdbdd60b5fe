zablab: 3
title:
  en: If the counter of a zxid overflowed
  zh-CN: 如果 zxid 的计数器溢出
asks:
  en: The leader uses up the zxids of epoch 1, and does not step down. Which zxid comes next?
  zh-CN: 领导者用完了纪元 1 的 zxid，却不卸任。下一个 zxid 是什么？
answer:
  en: 2.1, although no server leads epoch 2. A later leader could give the same zxid to another transaction.
  zh-CN: 是 2.1，尽管纪元 2 并没有领导者。以后的领导者可能把同一个 zxid 分配给另一个事务。
source: Leader.propose
ensemble: { servers: 3, counterMax: 2, variants: [no-rollover], clientExpiry: false }
network: { partitions: stall }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: '1', count: 3 } }
breaks: [integrity]
until: 3s
