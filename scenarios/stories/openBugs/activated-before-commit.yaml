zablab: 3
title:
  en: A configuration is active before its commit
  zh-CN: 配置尚未提交便已生效
asks:
  en: 2 joins its leader in the middle of a reconfiguration. When does it activate the new configuration?
  zh-CN: 服务器 2 在重配置进行到一半时加入领导者。它何时启用新配置？
answer:
  en: At UPTODATE, before leader 5 has committed it. Here the commit follows, but nothing guarantees that.
  zh-CN: 在 UPTODATE 时，而此时领导者 5 还没有提交它。这次提交随后到来了，但这并没有保证。
source: Learner.syncWithLeader
ensemble: { servers: [2, 4, 5], spare: [6], variants: [activated-before-commit], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
bugs: fixed
steps:
  - { at: 0s, start: [2, 4, 5, 6] }
  - { at: 0s, pause: 2, for: 1012ms }
  - { at: 1s, reconfig: { add: [6], through: 5, by: 3 } }
  - { at: 1s, powerOff: 6 }
breaks: [configurations form a chain]
until: 1.5s
