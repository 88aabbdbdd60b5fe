zablab: 3
title:
  en: Votes of an earlier election make a leader
  zh-CN: 早先选举的选票造就了领导者
asks:
  en: Leader 3 restarts, and the others still name it as their leader. May it lead at once?
  zh-CN: 领导者 3 重启，其他服务器仍然称它为领导者。它可以立即领导吗？
answer:
  en: Only if their votes are of its own round. After its second restart they are not, and 3 leads without comparing.
  zh-CN: 只有这些选票属于它所在的轮次才可以。第二次重启后并非如此，而 3 不作比较就开始领导。
source: ZOOKEEPER-1514
ensemble: { servers: 3, variants: [ZOOKEEPER-1514], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 0s, slowDisk: 1, latency: 200ms }
  - { at: 0s, slowDisk: 2, latency: 100ms }
  - { at: 500ms, restart: 3 }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2.5s, restart: 3 }
breaks: [quorum behind a decision]
until: 3s
