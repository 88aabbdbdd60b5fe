zablab: 3
title:
  en: A leader reads the wrong ACK
  zh-CN: 领导者读到了错误的 ACK
asks:
  en: 1 gets a DIFF, and two of its threads send acknowledgements. Which one reaches the leader first?
  zh-CN: 服务器 1 收到 DIFF，它的两个线程都会发送确认。哪一个先到达领导者？
answer:
  en: The ACK of 1.2, while 2 expects the ACK of NEWLEADER. So 2 does not count its only follower.
  zh-CN: 先到的是对 1.2 的确认，而 2 等的是对 NEWLEADER 的确认。于是 2 没有把唯一的跟随者算进去。
source: ZOOKEEPER-4685
ensemble: { servers: 2, release: 3.8.0, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 5ms
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
  - { at: 1s, write: { through: 2, path: /x, value: '1' } }
  - { at: 1.05s, reset: [2, 1] }
decisions: ['queue 1 learner #2: 20ms']
breaks: [no protocol violation]
until: 3s
