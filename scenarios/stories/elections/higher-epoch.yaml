zablab: 3
title:
  en: A server with a higher epoch cannot join
  zh-CN: 纪元更高的服务器无法加入
asks:
  en: >-
    A server finds the leader, refuses its epoch as too low, and looks again, over and over. Why, and what ends that?
  zh-CN: 一台服务器找到了领导者，却因其纪元太低而拒绝，然后重新寻找，如此反复。为什么？怎样才能结束？
answer:
  en: >-
    It promised a higher epoch in elections that were never completed, or before the others lost their data. A working
    quorum does not elect again for it. Restart the leader until the epoch is high enough; or empty that server, if
    the others have all data.
  zh-CN: 它曾在未完成的选举中、或在其他服务器丢失数据之前，承诺过更高的纪元。正常工作的法定人数不会为它重新选举。请重启领导者，直到纪元足够高；如果其他服务器有全部数据，也可以清空这台服务器。
source: Learner.registerWithLeader; Leader.getEpochToPropose
bugs: fixed
ensemble:
  servers: [{ id: 1, log: '1.1-1.3', acceptedEpoch: 3 }, { id: 2, log: '1.1-1.3' }, { id: 3, log: '1.1-1.3' }]
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 1s, start: 1 }
  - { at: 1.05s, expect: { mode: { 1: looking, 3: leader } } }
  - { at: 1.05s, restart: 3 }
expect:
  - { followers: everyone else }
until: 8s
