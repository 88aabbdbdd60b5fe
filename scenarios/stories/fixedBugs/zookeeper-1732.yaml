zablab: 3
title:
  en: A server cannot join a running ensemble
  zh-CN: 服务器无法加入运行中的集群
asks:
  en: 1 has joined leader 3 with a vote from another election. Then 2 restarts. Does it find the leader?
  zh-CN: 服务器 1 带着另一次选举的选票加入了领导者 3。随后 2 重启。它能找到领导者吗？
answer:
  en: No. 1 and 3 name the same leader in votes that differ, so 2 counts no quorum and stays LOOKING.
  zh-CN: 不能。1 和 3 指认同一个领导者，选票却不相同，所以 2 数不出法定人数，一直处于 LOOKING。
source: ZOOKEEPER-1732
ensemble: { servers: 3, tickTime: 200, initLimit: 5, maxNotificationInterval: 400, release: 3.4.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: stateChanged by 3 with to LEADING, cut: [1, 3] }
  - { after: stateChanged by 3 with to LEADING, kill: 2 }
  - { after: steppedDown by 3, start: 2 }
  - { after: leaderEstablished by 3, heal: all }
  - { at: 6s, restart: 2 }
  - { at: 7s, write: { through: 3, path: /x, value: '1' } }
breaks: [a write reaches every server]
until: 60s
