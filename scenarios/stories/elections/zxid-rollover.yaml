zablab: 3
title:
  en: The zxid rolls over
  zh-CN: zxid 溢出
asks:
  en: >-
    No server and no link has failed, but the 32-bit counter of the zxid is used up (here it ends at 3). What happens
    to the leader and to sessions?
  zh-CN: 没有服务器或链路故障，但 zxid 的 32 位计数器用完了（这里到 3 为止）。领导者和会话会怎样？
answer:
  en: >-
    The leader steps down on purpose, and an election begins a new epoch, whose counter starts at zero. Clients are
    disconnected and requests in flight fail; sessions, ephemeral znodes and answered writes survive.
  zh-CN: 领导者主动卸任，选举开启新的纪元，计数器从零开始。客户端会断开，进行中的请求失败；会话、临时节点和已应答的写入都会保留。
source: Leader.propose; ZOOKEEPER-1277
bugs: fixed
ensemble: { servers: 3, counterMax: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /lock, ephemeral: true, by: alice, timeout: 10s } }
  - { at: 2s, set: { path: /lock, data: a, by: alice } }
  - { at: 3s, set: { path: /lock, data: b, by: alice } }
expect:
  - { epoch: { running: 2 } }
  - { session: { alice: connected } }
  - { node: { path: /lock, at: running, data: a } }
until: 7s
