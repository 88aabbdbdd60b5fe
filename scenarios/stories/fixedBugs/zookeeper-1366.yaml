zablab: 3
title:
  en: A clock that is set back stalls the election
  zh-CN: 时钟回拨使选举停滞
asks:
  en: >-
    2 is elected and cut off from 1, and then its clock is set back by an hour. Is there a leader soon after the link
    heals?
  zh-CN: 服务器 2 当选后与 1 断开，随后它的时钟被回拨一小时。链路恢复后，很快就会有领导者吗？
answer:
  en: No. 2 measures its wait for followers by that clock, so it is still waiting when the run ends, and 1 is LOOKING.
  zh-CN: 不会。2 用这个时钟计算等待跟随者的时间，所以运行结束时它还在等，而 1 处于 LOOKING。
source: ZOOKEEPER-1366
ensemble: { servers: 2, tickTime: 200, initLimit: 5, maxNotificationInterval: 400, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: stateChanged by 2 with to LEADING, cut: [1, 2] }
  - { at: 500ms, clock: 2, jump: -60m }
  - { at: 12s, heal: all }
breaks: [a leader is established]
until: 60s
