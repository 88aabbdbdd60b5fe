zablab: 3
title:
  en: A server with a new IP address cannot join
  zh-CN: 换了 IP 地址的服务器无法加入
asks:
  en: The host of 1 is replaced, and its DNS name points to a new address. Does 1 join again?
  zh-CN: 服务器 1 的主机被更换，它的 DNS 名称指向了新地址。1 还能重新加入吗？
answer:
  en: No. 2 and 3 looked up the name when they started, so they dial back to the old address until they are restarted.
  zh-CN: 不能。2 和 3 只在启动时解析过这个名称，所以在它们重启之前，一直回连旧地址。
source: ZOOKEEPER-1506, QuorumPeer.QuorumServer
ensemble: { servers: 3, release: 3.4.5 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 5s, kill: 1 }
  - { at: 5s, newAddress: 1 }
  - { at: 6s, start: 1 }
expect:
  - { state: { 1: LOOKING } }
until: 90s
