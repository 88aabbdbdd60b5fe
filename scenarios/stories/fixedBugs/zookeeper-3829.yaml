zablab: 3
title:
  en: An added server leads and commits nothing
  zh-CN: 新加入的服务器当选后什么也不提交
asks:
  en: With reconfiguration off, 4 is added by restarting servers with a new list. 4 is elected. Are writes answered?
  zh-CN: 在重配置关闭的情况下，通过带着新列表重启服务器来加入 4。4 当选了。写入会得到应答吗？
answer:
  en: No. 4 takes the old list for a pending change, designates 2 as its leader, and commits nothing more.
  zh-CN: 不会。4 把旧列表当成待定的变更，指定 2 为它的领导者，从此不再提交任何事务。
source: ZOOKEEPER-3829, ZOOKEEPER-3814, ZOOKEEPER-3830, ZOOKEEPER-3842
ensemble:
  servers: 3
  tickTime: 200
  maxNotificationInterval: 400
  release: 3.5.8
  spare: [4]
  reconfigEnabled: false
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 3, 4] }
  - { at: 2s, restart: [2, 3], members: [1, 2, 3, 4] }
  - { every: 2.4s, from: 28.056s, times: 14, write: { through: 4, path: /x, value: '1' } }
breaks: [a request is answered]
until: 60s
