zablab: 1
name: fresh-five
title: { en: "Five fresh servers, one after another", zh-CN: 五台全新的服务器依次启动 }
asks: { en: "All five histories are empty. 5 has the largest id: why does 3 lead, and why does it stay leader when 5 arrives?", zh-CN: 五台服务器的历史都是空的，5 的编号最大。为什么领导者是 3？5 到来之后，为什么仍然是 3？ }
source: FastLeaderElection.lookForLeader, FastLeaderElection.totalOrderPredicate
ensemble: { servers: 5, tickTime: 500 }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, start: 2 }
  - { at: 2s, start: 3 }
  - { at: 500ms, start: 4 }
  - { at: 4s, start: 5 }
  - { at: 1.9s, expect: { state: { running: LOOKING }, unless: a quorum has started } }
  - { at: 3s, behind: 2, kill: leader }
  - { at: 4s, behind: 0, cut: [ 1, 3 ], ways: one, for: 200ms }
  - { at: 5s, behind: 0, write: { through: a follower, path: /a, value: two words, client: 2 } }
expect:
  - { leader: first quorum }
  - { followers: everyone else }
until: 12.5s
