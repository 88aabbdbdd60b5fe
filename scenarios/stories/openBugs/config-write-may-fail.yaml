zablab: 3
title:
  en: A configuration is not written
  zh-CN: 配置没有写入磁盘
asks:
  en: >-
    1 cannot write its configuration file during a reconfiguration, and restarts later. Which configuration does it
    start with?
  zh-CN: 重配置期间，1 无法写入配置文件，之后它重启了。它带着哪个配置启动？
answer:
  en: >-
    The old one, although it had activated 1.2: it continued after the error. It learns of 1.2 again from a vote of 3.
  zh-CN: 旧配置，尽管它已经启用过 1.2：出错之后它照常继续。它从 3 的选票中才再次得知 1.2。
source: QuorumPeer.setQuorumVerifier
ensemble: { servers: [1, 3], variants: [config-write-may-fail], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { add: [server.1=localhost:4007:3888;2181], through: 3, by: 2 } }
  - { at: 1s, failDisk: 1, operations: [write] }
  - { at: 2s, restart: 1 }
breaks: [configuration never goes back]
until: 2.5s
