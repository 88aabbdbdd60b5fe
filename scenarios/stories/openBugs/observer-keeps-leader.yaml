zablab: 3
title:
  en: The promotion of an observer never ends
  zh-CN: 观察者的提升永不结束
asks:
  en: A change makes observer 4 and server 5 voters, and 5 crashes. Does the leader commit the change, or step down?
  zh-CN: 一次变更要让观察者 4 和服务器 5 成为投票者，随后 5 崩溃。领导者是提交变更，还是卸任？
answer:
  en: >-
    Neither. The commit needs 4, which gets no proposals as an observer. But 2 counts it as a live voter, and keeps
    leading.
  zh-CN: 都不是。提交需要 4，而它作为观察者收不到提案。2 却把它算作存活的投票者，于是继续领导。
source: Leader.lead
ensemble: { servers: 2, spare: [4, 5], variants: [observer-keeps-leader] }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 4, 5] }
  - { at: 1s, reconfig: { observers: [4], through: 2, by: 2 } }
  - { at: 2s, reconfig: { add: [4, 5], through: 2, by: 1 } }
  - { at: 2.01s, kill: 5 }
breaks: [a change ends]
until: 373s
