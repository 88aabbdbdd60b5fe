# Two of three freeze. The third cannot know whether they live, and after a while it must act as if they did without
# it.
zablab: 3
title:
  en: The leader loses its majority
  zh-CN: 领导者失去多数
asks:
  en: 1 and 2 freeze, 3 continues. How long does it lead, and what becomes of the writes that it gets meanwhile?
  zh-CN: 1 和 2 冻结了，3 还在运行。它还能领导多久？这期间交给它的写入会怎样？
answer:
  en: >-
    It leads for about three more seconds, until it notices that no majority answers. It cannot commit what it gets in
    that time, so /alone is never answered.
  zh-CN: 它大约还领导三秒，直到发现没有多数服务器应答。这期间收到的写入它无法提交，所以 /alone 一直没有得到应答。
source: 'Leader.lead: the check of each full tick; LearnerHandler, read time-out syncLimit'
bugs: fixed
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /kept, value: '1', through: 3 } }
  - { at: 1.5s, open: { through: 3 } }
  - { at: 2s, pause: [1, 2] }
  - { at: 3s, write: { path: /alone, value: '2', through: 3, session: kept } }
  - { at: 4s, expect: { established: 3 } }
  - { at: 5.1s, expect: { mode: { 3: looking } } }
  - { at: 5.1s, expect: { unanswered: [/alone] } }
  - { at: 7s, resume: [1, 2] }
expect:
  - { established: any }
  - { answered: [/kept] }
  - { unanswered: [/alone] }
  - { value: { at: running, path: /kept, is: '1' } }
  - { reached: [stepped down] }
until: 14s
