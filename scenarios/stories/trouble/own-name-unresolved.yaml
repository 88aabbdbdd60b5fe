zablab: 3
title:
  en: Servers start before their own names resolve
  zh-CN: 服务器在自己的主机名能解析之前启动
asks:
  en: >-
    The servers start 20 s before DNS knows their names. Do they wait for it?
  zh-CN: 服务器启动 20 秒后，DNS 才有它们的主机名。它们会等吗？
answer:
  en: >-
    No: each fails three times to bind its election port, and exits with code 14 after 3 s. Start them again once the
    names resolve, as here, or set quorumListenOnAllIPs=true; electionPortBindRetry=0 is enough only from 3.8.4 and
    3.9.2 on, and in 3.5.6 to 3.5.10.
  zh-CN: 不会：每台绑定选举端口失败三次，3 秒后以退出码 14 退出。请像这里一样在主机名能解析后再次启动，或设置 quorumListenOnAllIPs=true；只有从 3.8.4 和 3.9.2 起，以及在 3.5.6 至 3.5.10 中，electionPortBindRetry=0 才足够。
source: QuorumCnxManager.Listener; ExitCode.UNABLE_TO_BIND_QUORUM_PORT
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, loseName: all, for: 20s }
  - { at: 0s, start: all }
  - { at: 19s, expect: { established: none } }
  - { at: 30s, restart: all }
expect:
  - { established: any }
until: 35s
