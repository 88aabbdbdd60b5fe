# The last wait is there for the one who comes a little late.
zablab: 3
title:
  en: A better candidate in the last 200 ms
  zh-CN: 最后 200 毫秒里来了更优的候选者
asks:
  en: 1, 2 and 3 have their quorum for 3 and wait 200 ms. 4 starts 180 ms into that wait. Who leads?
  zh-CN: 1、2 和 3 已有法定人数投给 3，正在等待 200 毫秒。4 在等到第 180 毫秒时启动。谁会成为领导者？
answer:
  en: 4 leads. A server that has counted a quorum still waits 200 ms for a better vote, and 4 has a larger id than 3.
  zh-CN: 领导者是 4。服务器数出法定人数之后，还会等待 200 毫秒，看有没有更好的选票，而 4 的编号比 3 大。
source: FastLeaderElection.lookForLeader, finalizeWait
show: { layers: [votes, logs, clients] }
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: [1, 2, 3], apart: 1s }
  # 4 would be too late at 2.5 s: --set start.4=2.5s
  - { at: 2.18s, start: 4 }
  - { at: 4s, start: 5 }
expect:
  - { leader: first quorum }
  - { established: any }
  - { followers: everyone else }
  # The one epoch: no server led before 4, however close 3 came.
  - { epoch: { running: { current: 1, accepted: 1 } } }
until: 6s
