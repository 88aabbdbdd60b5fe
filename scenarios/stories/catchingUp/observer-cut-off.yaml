zablab: 3
title:
  en: An observer is cut off
  zh-CN: 观察者被隔离
asks:
  en: A partition separates an observer from the voters. What do they and its clients notice?
  zh-CN: 网络分区把观察者与投票者隔开。投票者和它的客户端会察觉到什么？
answer:
  en: >-
    The voters continue without an election. The observer answers reads with old data for up to syncLimit × tickTime;
    then it closes its clients, and does not serve until it finds the leader again.
  zh-CN: 投票者照常工作，不发生选举。观察者在最长 syncLimit × tickTime 内用旧数据应答读请求；然后它断开客户端，在重新找到领导者之前不再服务。
source: Observer.observeLeader; ZooKeeper Observers
bugs: fixed
ensemble: { servers: 4, observers: [4] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, data: old, by: alice, through: 1, timeout: 30s } }
  - { at: 1.5s, get: { path: /x, by: bob, through: 4, timeout: 30s } }
  - { at: 2s, partition: [[1, 2, 3], [4]] }
  - { at: 3s, set: { path: /x, data: new, by: alice } }
  - { at: 4s, get: { path: /x, by: bob } }
  - { at: 5s, expect: { value: { at: 4, path: /x, is: old } } }
expect:
  - { mode: { 3: leader, 4: looking } }
until: 14s
