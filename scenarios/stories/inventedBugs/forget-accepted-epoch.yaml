zablab: 3
title:
  en: If the accepted epoch were not stored
  zh-CN: 如果不保存已接受的纪元
asks:
  en: 1 accepts epoch 1 and restarts at once. Does it remember its promise?
  zh-CN: 服务器 1 接受纪元 1 后立即重启。它还记得自己的承诺吗？
answer:
  en: No. Its accepted epoch is 0 again, so it could promise epoch 1 to a second leader.
  zh-CN: 不记得。它已接受的纪元又变回 0，所以可能把纪元 1 再承诺给另一个领导者。
source: DSN 2011, Phase 1; Learner.registerWithLeader
ensemble: { servers: 3, variants: [forget-accepted-epoch], clientExpiry: false }
network: { partitions: stall }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: ackEpochSent by 1, wait: 1ms, restart: 1 }
breaks: [epochs never decrease]
until: 5s
