zablab: 3
title:
  en: A server runs alone by mistake
  zh-CN: 服务器误以单台运行
asks:
  en: The zoo.cfg of 1 lists no other server. Why do its clients see other data than those of 2 and 3?
  zh-CN: 1 的 zoo.cfg 没有列出其他服务器。为什么它的客户端看到的数据与 2、3 的不同？
answer:
  en: >-
    It is a service of its own: it needs no other vote, and its writes never reach the others. By default it then runs
    in standalone mode. The data cannot be merged: copy what you need, empty its data directory, and restart it with
    the whole list.
  zh-CN: 它自成一个服务：不需要别的选票，它的写入也到不了其他服务器。默认情况下它此时以单机模式运行。数据无法合并：请复制需要的内容，清空它的数据目录，再以完整的列表重启。
source: QuorumPeerConfig.isDistributed; QuorumPeerMain.initializeAndRun
ensemble:
  servers: [{ id: 1, members: [1] }, 2, 3]
  standaloneEnabled: false
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /x, value: '1', through: 1 } }
expect:
  - { mode: { 1: leader, 3: leader } }
  - { value: { at: 3, path: /x, is: null } }
breaks: [leadership uniqueness, one elected leader per round, nothing answered is lost]
until: 3s
