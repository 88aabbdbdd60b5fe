zablab: 3
title:
  en: If one of two were a quorum
  zh-CN: 如果两台中的一台就算法定人数
asks:
  en: Half of the voters count as a quorum, and one of two servers starts. Does it lead?
  zh-CN: 一半的投票者就算法定人数，两台服务器中只启动了一台。它会成为领导者吗？
answer:
  en: Yes, with only its own vote. The other server could do the same.
  zh-CN: 会，只凭它自己的一票。另一台服务器同样可以这样做。
source: QuorumMaj.containsQuorum
bugs: fixed
ensemble: { servers: 2, variants: [half-is-a-quorum] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
breaks: [quorum behind a decision]
until: 300ms
