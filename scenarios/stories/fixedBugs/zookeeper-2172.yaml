zablab: 3
title:
  en: A joiner misses its own addition
  zh-CN: 加入者错过了自己的加入
asks:
  en: 4 is made a voter while it still synchronises. Does it activate the new configuration?
  zh-CN: 服务器 4 还在同步时就被加为投票者。它会启用新配置吗？
answer:
  en: No. It takes COMMITANDACTIVATE for a plain COMMIT, so the others count it as a voter, and it does not know.
  zh-CN: 不会。它把 COMMITANDACTIVATE 当成了普通的 COMMIT，于是其他服务器把它算作投票者，它自己却不知道。
source: ZOOKEEPER-2172
ensemble: { servers: 3, spare: [4], variants: [ZOOKEEPER-2172] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 0s, slowDisk: 4, latency: 100ms }
  - { at: 1s, start: 4 }
  - { after: syncDecided by 3 with learner 4, reconfig: { add: [4], through: 3 } }
breaks: [a learner follows its configuration]
until: 4s
