zablab: 3
title:
  en: Can I choose the leader?
  zh-CN: 可以指定领导者吗？
asks:
  en: Can I decide which server leads, or hand the leadership over?
  zh-CN: 我能决定由哪台服务器领导，或者移交领导权吗？
answer:
  en: >-
    No setting names a leader, and a better server that joins does not take over. Restart the leader: of the others,
    the best epoch, then zxid, then id wins. So give your favourite the largest id, which decides only between equal
    logs. Observers and servers of weight 0 never lead.
  zh-CN: 没有设置可以指定领导者，更好的服务器加入时也不会接管。请重启领导者：其余服务器依次比较纪元、zxid 和 id，最好的胜出。所以请给首选服务器最大的 id，但它只在日志相同时起作用。观察者和权重为 0 的服务器从不领导。
source: FastLeaderElection.totalOrderPredicate
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 1s, start: 3 }
  - { at: 1.5s, write: { path: /x, value: '1', through: 2 } }
  - { at: 2s, expect: { established: 2 } }
  - { at: 2s, kill: 2 }
  - { at: 3s, start: 2 }
expect:
  - { established: 3 }
until: 5s
