zablab: 3
title:
  en: Servers with different lists
  zh-CN: 服务器列表不一致
asks:
  en: The zoo.cfg of 1 and 2 lists three servers; that of 3, 4 and 5 lists five. Can there be two leaders?
  zh-CN: 1 和 2 的 zoo.cfg 列出三台服务器，3、4、5 的列出五台。会出现两个领导者吗？
answer:
  en: >-
    Yes, a real split brain: each server counts a majority of its own list, and two of three need not overlap with
    three of five. Add or remove one server at a time and restart all in between, or use reconfig.
  zh-CN: 会，而且是真正的脑裂：每台服务器按自己的列表计算多数，而三台中的两台与五台中的三台可以没有交集。请每次只增删一台并在其间重启所有服务器，或者使用 reconfig。
source: QuorumPeerConfig.parseDynamicConfig; QuorumMaj.containsQuorum
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, 3, 4, 5]
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 1s, partition: [[1, 2], [3, 4, 5]] }
  - { at: 1s, start: [3, 4, 5] }
expect:
  - { mode: { 2: leader, 5: leader } }
breaks: [leadership uniqueness, one elected leader per round]
until: 3s
