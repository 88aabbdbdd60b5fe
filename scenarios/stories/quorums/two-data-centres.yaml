zablab: 3
title:
  en: Two data centres
  zh-CN: 两个数据中心
asks:
  en: One data centre has servers 1 and 2, the other 3, 4 and 5. Does the ensemble survive the loss of either site?
  zh-CN: 一个数据中心（机房）有服务器 1 和 2，另一个有 3、4、5。任意一个机房故障时，集群都能继续工作吗？
answer:
  en: >-
    Only the loss of the smaller site. However the voters are divided between two sites, at most one has a majority;
    automatic failover needs a voter at a third site (see third-site).
  zh-CN: 只能容忍较小的机房故障。无论投票者在两个机房之间怎样分配，最多只有一个机房拥有多数；自动故障转移需要在第三个机房放一个投票者（见 third-site）。
source: QuorumMaj.containsQuorum
bugs: fixed
ensemble: { servers: 5, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, powerOff: [1, 2], for: 1s }
  - { at: 1.9s, expect: { established: 5 } }
  - { at: 4s, powerOff: [3, 4, 5] }
expect:
  - { mode: { 1: looking, 2: looking } }
until: 9s
