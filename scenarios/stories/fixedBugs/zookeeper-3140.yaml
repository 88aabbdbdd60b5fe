zablab: 3
title:
  en: With short ticks a new leader gives up
  zh-CN: tickTime 太短时，新领导者会放弃
asks:
  en: With a tickTime of 50 ms, a new leader waits half a second for its followers. Is that enough?
  zh-CN: tickTime 为 50 毫秒时，新领导者只等待跟随者半秒。这够吗？
answer:
  en: >-
    No. A follower that connects before its leader listens could try again only after a second, which initLimit does
    not allow. So it gives up, and then the leader does.
  zh-CN: 不够。在领导者开始监听之前连接的跟随者要过一秒才能重试，而 initLimit 不允许等这么久。所以它放弃了，随后领导者也放弃了。
source: ZOOKEEPER-3140, Learner.connectToLeader
ensemble: { servers: 3, release: 3.5.9, tickTime: 50 }
network: { latency: 1ms }
bugs: fixed
steps:
  - { at: 0s, delay: [1, 3], latency: 20ms, ways: one, for: 150ms }
  - { at: 0s, start: [1, 3] }
expect:
  - { established: none }
until: 5s
