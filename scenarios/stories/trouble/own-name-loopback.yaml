zablab: 3
title:
  en: A server's own name resolves to loopback
  zh-CN: 服务器自己的主机名解析到回环地址
asks:
  en: >-
    On each machine, /etc/hosts maps its own name to 127.0.1.1. All three servers run, without a firewall. Why is each
    connection refused?
  zh-CN: 每台机器的 /etc/hosts 都把本机名映射到 127.0.1.1。三台服务器都在运行，也没有防火墙。为什么连接全被拒绝？
answer:
  en: >-
    Each listens on loopback, while the others dial its real address: correct /etc/hosts and restart, as here after 10
    s. A sidecar such as Istio's can cause the mirror image, by forwarding to loopback while the server listens on its
    pod's address; quorumListenOnAllIPs=true cures that.
  zh-CN: 每台都在回环地址上监听，而其他服务器连的是它的真实地址：请像这里 10 秒后那样改正 /etc/hosts 并重启。Istio 等边车可能造成相反的情形，即转发到回环地址，而服务器监听 Pod 的地址；quorumListenOnAllIPs=true 可以解决。
source: QuorumCnxManager.Listener
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, ownAddress: all, is: loopback, for: 10s }
  - { at: 0s, start: all }
  - { at: 15s, restart: all }
expect:
  - { established: any }
until: 20s
