zablab: 3
title:
  en: A server's own address is not its machine's
  zh-CN: 服务器自己的地址不属于本机
asks:
  en: >-
    zoo.cfg lists public addresses, which NAT or a Docker host forwards to the servers. Why does no server stay up?
  zh-CN: zoo.cfg 列出的是公网地址，由 NAT 或 Docker 宿主机转发给各服务器。为什么没有一台能持续运行？
answer:
  en: >-
    A server binds the address in its own line, which its machine does not have, so it exits with code 14; before
    3.5.6 it stays LOOKING. Set quorumListenOnAllIPs=true, or list an address that the machine has, as here after 10
    s.
  zh-CN: 服务器绑定自己那一行的地址，而本机没有这个地址，于是以退出码 14 退出；3.5.6 之前则一直处于 LOOKING。请设置 quorumListenOnAllIPs=true，或像这里 10 秒后那样改用本机拥有的地址。
source: QuorumCnxManager.Listener; quorumListenOnAllIPs in the administrator's guide
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, ownAddress: all, is: foreign, for: 10s }
  - { at: 0s, start: all }
  - { at: 11s, restart: all }
expect:
  - { established: any }
until: 15s
