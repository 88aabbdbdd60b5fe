zablab: 3
title:
  en: An expired session opens again
  zh-CN: 已过期的会话再次打开
asks:
  en: >-
    The disk is so slow that a session expires before its creation is applied. Can it still create an ephemeral znode?
  zh-CN: 磁盘太慢，会话的创建还没有应用，它就过期了。它还能创建临时 znode 吗？
answer:
  en: 'Yes: applying the creation opens the session again. /x is created after the session has ended, and stays.'
  zh-CN: 能：应用创建操作使会话再次打开。/x 在会话结束之后被创建，并且一直留着。
source: ZOOKEEPER-1496
ensemble: { servers: [2], maxSessionTimeout: 400, variants: [ZOOKEEPER-1496], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: 2 }
  - { at: 1s, slowDisk: 2, latency: 700ms }
  - { at: 1s, create: { path: /x, by: 4, through: 2, timeout: 6s, ephemeral: true } }
breaks: [no ephemeral outlives its session]
until: 5.5s
