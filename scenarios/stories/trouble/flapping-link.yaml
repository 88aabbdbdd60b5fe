# Connections outlive short cuts: what was sent waits and arrives. Only silence for syncLimit ticks ends them.
zablab: 3
title:
  en: A link that comes and goes
  zh-CN: 时断时续的链路
asks:
  en: >-
    The link between leader and 1 fails for 0.8 s, works for 0.4 s, and so on for six seconds; later it fails for 3 s
    at a time. syncLimit is 2.5 s. When does 1 leave?
  zh-CN: 领导者与 1 之间的链路断 0.8 秒、通 0.4 秒，如此反复六秒；后来每次断 3 秒。syncLimit 合 2.5 秒。1 何时离开？
answer:
  en: >-
    The short failures do no harm: 1 leaves only when it has heard nothing for syncLimit, 2.5 s. So it leaves at the
    first failure of 3 s.
  zh-CN: 短暂的中断没有影响：只有在 syncLimit（2.5 秒）内什么也没收到时，1 才会离开。所以它在第一次 3 秒的中断时离开。
source: Learner and LearnerHandler, read time-out syncLimit
bugs: fixed
ensemble: { servers: 3, tickTime: 500, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, flap: [1, 3], down: 800ms, up: 400ms, for: 6s }
  - { at: 4s, write: { path: /x, value: '1', through: 1 } }
  - { at: 9s, expect: { epoch: { running: 1 } } }
  - { at: 9s, expect: { answered: [/x] } }
  - { at: 9s, expect: { followers: [1, 2] } }
  - { at: 10s, flap: [1, 3], down: 3s, up: 1s, for: 8s }
  - { at: 12.9s, expect: { state: { 1: LOOKING } } }
expect:
  - { established: 3 }
  - { followers: [1, 2] }
  - { value: { at: running, path: /x, is: '1' } }
until: 40s
