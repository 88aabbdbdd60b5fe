# Each leader is killed. Each election costs an epoch, none a write that was answered.
zablab: 3
title:
  en: Five elections in a row
  zh-CN: 连续五次选举
asks:
  en: >-
    Four times the leader is killed, and comes back when another leads. What does each election cost, and what
    survives?
  zh-CN: 领导者四次被杀，待他人领导后又回来。每次选举的代价是什么？什么得以保留？
answer:
  en: >-
    Each election costs the clients a short time without writes. Every write that was answered survives all five
    leaders.
  zh-CN: 每次选举都让客户端有一小段时间无法写入。每一次得到应答的写入，在五任领导者之后都还在。
source: Leader.getEpochToPropose; DSN 2011, Phases 1 to 3
bugs: fixed
ensemble: { servers: 5, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { after: 1st leaderEstablished, wait: 300ms, write: { path: /1, value: '1', through: 1 } }
  - { after: 1st leaderEstablished, wait: 1s, kill: leader }
  - { after: 2nd leaderEstablished, wait: 300ms, write: { path: /2, value: '2', through: 1 } }
  - { after: 2nd leaderEstablished, wait: 500ms, start: 5 }
  - { after: 2nd leaderEstablished, wait: 2s, kill: leader }
  - { after: 3rd leaderEstablished, wait: 300ms, write: { path: /3, value: '3', through: 1 } }
  - { after: 3rd leaderEstablished, wait: 500ms, start: 4 }
  - { after: 3rd leaderEstablished, wait: 2s, kill: leader }
  - { after: 4th leaderEstablished, wait: 300ms, write: { path: /4, value: '4', through: 1 } }
  - { after: 4th leaderEstablished, wait: 500ms, start: 5 }
  - { after: 4th leaderEstablished, wait: 2s, kill: leader }
  - { after: 5th leaderEstablished, wait: 300ms, write: { path: /5, value: '5', through: 1 } }
  - { after: 5th leaderEstablished, wait: 500ms, start: 4 }
  - { at: 0s, start: all }
expect:
  - { established: 5 }
  - { followers: [1, 2, 3, 4] }
  - { epoch: { running: 5 } }
  - { answered: all }
  - { value: { at: running, path: /1, is: '1' } }
  - { value: { at: running, path: /5, is: '5' } }
until: 16s
