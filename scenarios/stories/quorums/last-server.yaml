zablab: 3
title:
  en: The last server does not carry on
  zh-CN: 最后一台服务器不会独自继续
asks:
  en: Two of three servers crash. A single server works on its own, so why does the last one stop serving?
  zh-CN: 三台服务器中有两台崩溃。单台服务器本来可以独自工作，最后一台为什么停止服务？
answer:
  en: >-
    It cannot tell dead servers from a partition behind which they still write, so it needs a majority of all
    configured voters, running or not. No setting lets any one survivor carry on: start a second server, or use five
    to survive two failures.
  zh-CN: 它分不清其他服务器是宕机了，还是在分区的另一侧继续写入，所以需要全部已配置投票者的多数，无论它们是否在运行。没有任何设置能让任意一台幸存者继续工作：请再启动一台，或者用五台来容忍两台故障。
source: QuorumMaj.containsQuorum; Leader.lead
bugs: fixed
ensemble: { servers: 3, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: 1 }
  - { at: 2s, expect: { established: 3 } }
  - { at: 2s, kill: 2 }
  - { at: 6s, expect: { mode: { 3: looking } } }
  - { at: 6s, start: 1 }
expect:
  - { established: 3 }
until: 8s
