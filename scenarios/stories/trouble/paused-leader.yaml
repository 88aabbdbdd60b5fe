# A leader that sleeps does not know it. Its followers wait, leave, and elect another; it wakes up and still believes.
zablab: 3
title:
  en: The leader falls asleep
  zh-CN: 领导者睡着了
asks:
  en: >-
    3 stops for five seconds, as in a long garbage collection. For a while there are two leaders. What can the old
    one still do?
  zh-CN: 3 停顿了五秒，就像一次漫长的垃圾回收。有一阵子出现了两个领导者。旧的那个还能做什么？
answer:
  en: >-
    No quorum follows 3, so it cannot commit a new write. But until it finds out, and follows 2, it can answer reads
    with old data.
  zh-CN: 没有法定人数跟随 3，所以它无法提交新的写入。但在发现这一点并跟随 2 之前，它仍可能用旧数据应答读取。
source: 'Learner, read time-out syncLimit; Leader.lead; zab: a stale leader commits nothing'
bugs: fixed
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: '1', through: 1 } }
  - { at: 2s, pause: 3, for: 5s }
  - { at: 6s, expect: { established: 2 } }
  - { at: 6s, write: { path: /b, value: '2', through: 1 } }
  - { at: 6.5s, expect: { answered: [/b] } }
expect:
  - { established: 2 }
  - { followers: [1, 3] }
  - { epoch: { running: 2 } }
  - { value: { at: running, path: /b, is: '2' } }
  - { reached: [two servers are LEADING, two leaders are established, stepped down] }
until: 16s
