# A fourth server costs a vote more and carries nothing: three of four are needed, as three of five.
zablab: 3
title:
  en: Is four safer than three?
  zh-CN: 四台比三台更安全吗？
asks:
  en: 'Three servers survive the loss of one. Here are four: how many may fail?'
  zh-CN: 三台服务器能承受一台故障。这里有四台：能坏几台？
answer:
  en: 'Only one, as with three servers: more than half of four is three. A fourth server adds cost, not safety.'
  zh-CN: 只能坏一台，与三台时一样：四台的过半数是三台。第四台增加的是成本，不是安全。
source: 'QuorumMaj.containsQuorum: more than half'
bugs: fixed
ensemble: { servers: 4, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 700ms, write: { path: /four-of-four, value: '0', through: 1 } }
  - { at: 1s, expect: { established: 4 } }
  - { at: 1s, kill: 4 }
  - { at: 4s, expect: { established: 3 } }
  - { at: 4s, write: { path: /three-of-four, value: '1', through: 3 } }
  - { at: 5s, expect: { answered: [/three-of-four] } }
  - { at: 5s, kill: 3 }
  - { at: 10s, expect: { leader: none } }
  - { at: 10s, start: 4 }
expect:
  - { established: any }
  - { value: { at: running, path: /three-of-four, is: '1' } }
  - { epoch: { running: 3 } }
until: 22s
