# No quorum, no leader: the price of never having two.
zablab: 3
title:
  en: Two of five
  zh-CN: 五台之中的两台
asks:
  en: Two of five servers are up and agree on each other. Why does neither lead?
  zh-CN: 五台服务器中有两台在运行，并且意见一致。为什么谁也不能领导？
answer:
  en: >-
    A leader needs the votes of more than half of all five servers, running or not: three. Two votes are not enough,
    so 1 and 2 keep looking.
  zh-CN: 领导者需要全部五台服务器中过半数的选票，不论它们是否在运行：即三票。两票不够，所以 1 和 2 一直在寻找领导者。
source: QuorumMaj.containsQuorum
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: [1, 2] }
expect:
  - { leader: none, unless: a quorum has started }
  - { state: { running: LOOKING }, unless: a quorum has started }
until: 30s
