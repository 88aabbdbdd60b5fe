zablab: 3
title:
  en: A restarted server counts a removed voter
  zh-CN: 重启的服务器仍把已移除的投票者算在内
asks:
  en: 1 cannot write its files while 2 is removed, and restarts later. Which configuration does it vote with?
  zh-CN: 移除 2 期间，1 无法写入文件，之后它重启了。它带着哪个配置投票？
answer:
  en: The old one, in which 2 is still a voter. It learns of the change again from a vote.
  zh-CN: 旧配置，其中 2 仍是投票者。它从一张选票中才再次得知这次变更。
source: QuorumPeer.setQuorumVerifier
bugs: fixed
ensemble: { servers: 4, tickTime: 500, variants: [config-write-may-fail] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, failDisk: 1, operations: [write], for: 500ms }
  - { at: 1s, reconfig: { remove: [2], through: 4, by: 2 } }
  - { at: 2s, restart: 1 }
breaks: [configuration never goes back]
until: 3s
