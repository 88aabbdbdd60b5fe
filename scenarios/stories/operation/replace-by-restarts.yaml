zablab: 3
title:
  en: A server is replaced without reconfig
  zh-CN: 不用 reconfig 替换服务器
asks:
  en: 3 is stopped, 4 starts with the list 1, 2, 4, and then 2 and 1 restart with it. Is there a quorum all the time?
  zh-CN: 停掉 3，4 以列表 1、2、4 启动，然后 2 和 1 也以该列表重启。法定人数始终存在吗？
answer:
  en: >-
    No: 4 is not a voter for 1, so no server serves while 2 restarts. Then 2 and 4 are a quorum, and 1 is out until
    its own restart. To avoid the gap, give the new machine the id and the name of the old one, or use reconfig.
  zh-CN: 不是：对 1 来说 4 不是投票者，所以 2 重启期间没有服务器提供服务。之后 2 和 4 构成法定人数，1 要到自己重启后才回来。要避免中断，请让新机器沿用旧机器的 id 和主机名，或者使用 reconfig。
source: QuorumPeerConfig.parseDynamicConfig; FastLeaderElection.validVoter
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, { id: 3, members: [1, 2, 3] }, { id: 4, members: [1, 2, 4] }]
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
  - { at: 2s, kill: 3 }
  - { at: 4s, start: 4 }
  - { at: 6s, restart: 2, members: [1, 2, 4], startup: 3s }
  - { at: 8.5s, expect: { established: none } }
  - { at: 12s, restart: 1, members: [1, 2, 4] }
expect:
  - { value: { at: 4, path: /x, is: '1' } }
  - { followers: everyone else }
until: 14s
