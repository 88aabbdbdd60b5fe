# A server that is cut off answers the pings of its clients until it gives up its leader, after `syncLimit` ticks.
zablab: 3
title:
  en: A master that is cut off
  zh-CN: 被隔离的主节点
asks:
  en: >-
    alice does a job as its master. Her server is cut off from the others, but still answers her. When does she learn
    that bob is master now?
  zh-CN: alice 作为主节点执行一项任务。她的服务器与其他服务器隔离，但仍回应她。她何时得知 bob 已是主节点？
answer:
  en: >-
    Seconds too late: the leader has ended her session, and bob is master, while her server still answers her. So the
    workers must refuse the commands of an older master.
  zh-CN: 晚了几秒：领导者已结束她的会话，bob 成为主节点，而她的服务器仍在回应她。因此执行者必须拒绝旧主节点的命令。
source: Learner.syncWithLeader, LearnerHandler.ping, SessionTrackerImpl.run
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /master, data: alice, ephemeral: true, by: alice, through: 1 } }
  - { at: 2.5s, exists: { path: /master, watch: true, by: bob, through: 2 } }
  - { at: 3s, partition: [[1], [2, 3]] }
  - { at: 10s, create: { path: /master, data: bob, ephemeral: true, by: bob } }
  - at: 11s
    expect:
      node: { path: /master, data: alice, at: 1 }
      text: { en: the server of alice still says that she is master, zh-CN: alice 的服务器仍说她是主节点 }
expect:
  - { session: { alice: expired, bob: connected } }
  - { node: { path: /master, data: bob, at: 2 } }
until: 20s
