zablab: 3
title:
  en: If an epoch could be promised twice
  zh-CN: 如果同一纪元可以承诺两次
asks:
  en: 2 and 3 cannot reach each other, and each offers epoch 1 to server 1. May both count its promise?
  zh-CN: 服务器 2 和 3 互不相通，各自向服务器 1 提出纪元 1。两者都能计入它的承诺吗？
answer:
  en: No. If 1 promises the epoch twice, both have a quorum for it, and epoch 1 has two leaders.
  zh-CN: 不能。如果服务器 1 把该纪元承诺两次，两者就都有法定人数，纪元 1 便有了两个领导者。
source: DSN 2011, Phase 1; Learner.registerWithLeader
ensemble: { servers: 3, variants: [promise-twice] }
bugs: fixed
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, cut: [2, 3] }
  - { at: 0s, start: [1, 2] }
  - { at: 215ms, pause: 2 }
  - { at: 215ms, restart: 1 }
  - { at: 215ms, start: 3 }
  - { at: 446ms, kill: 1 }
  - { at: 500ms, cut: [1, 3] }
  - { at: 500ms, resume: 2 }
  - { at: 600ms, start: 1 }
breaks: [epochs never decrease, leadership uniqueness]
until: 2s
