zablab: 3
title:
  en: How long a failover takes
  zh-CN: 故障转移需要多久
asks:
  en: >-
    One leader is killed; the machine of the next loses power. How soon do the followers notice, and how long are
    clients without service?
  zh-CN: 一个领导者的进程被杀死；下一个领导者的机器断电。跟随者多久才发现？客户端有多久得不到服务？
answer:
  en: >-
    A dead process closes its connections, so the election begins at once, and takes 200 ms plus the time to
    synchronise. A silent machine is noticed only after syncLimit × tickTime, here 10 s. During the election no server
    serves, not even reads.
  zh-CN: 进程退出时连接随之关闭，所以选举立即开始，耗时 200 毫秒加上同步的时间。没有响应的机器要过 syncLimit × tickTime（这里是 10 秒）才被发现。选举期间没有服务器提供服务，连读取也不行。
source: Learner.connectToLeader; Follower.followLeader; FastLeaderElection.finalizeWait
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, kill: 3, for: 2s }
  - { at: 3.9s, expect: { established: any } }
  - { at: 6s, powerOff: leader }
  - { at: 14s, expect: { established: none } }
expect:
  - { established: any }
until: 19s
