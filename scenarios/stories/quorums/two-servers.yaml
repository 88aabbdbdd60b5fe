zablab: 3
title:
  en: Two servers are worse than one
  zh-CN: 两台服务器不如一台
asks:
  en: An ensemble has two servers, and the follower fails. Does the leader continue alone?
  zh-CN: 集群只有两台服务器，跟随者发生故障。领导者会独自继续吗？
answer:
  en: >-
    No: a majority of two is two, so the failure of either server stops the service. It takes three servers to survive
    one failure, and 2n + 1 to survive n.
  zh-CN: 不会：两台的多数就是两台，任何一台故障都会使服务停止。容忍一台故障需要三台，容忍 n 台故障需要 2n + 1 台。
source: QuorumMaj.containsQuorum
bugs: fixed
ensemble: { servers: 2, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, expect: { established: 2 } }
  - { at: 2s, kill: 1 }
  - { at: 6s, expect: { mode: { 2: looking } } }
  - { at: 6s, start: 1 }
expect:
  - { established: 2 }
until: 8s
