zablab: 3
title:
  en: Empty new servers outvote the old one
  zh-CN: 空的新服务器以多数压过旧服务器
asks:
  en: >-
    A standalone server has data, and is scaled to three. The two empty servers start before it is back. Where is the
    data?
  zh-CN: 一台有数据的单机服务器扩容到三台。两台空服务器在它回来之前先启动。数据去哪了？
answer:
  en: >-
    Gone: the empty servers are a majority and elect a leader, and the old one must take over its history. Add one
    server at a time, so that each quorum includes a server with the data, whose zxid wins.
  zh-CN: 丢了：空服务器构成多数并选出领导者，旧服务器只能接受它的历史。请每次只加一台，使每个法定人数都包含一台有数据的服务器，它的 zxid 会胜出。
source: FastLeaderElection.lookForLeader; LearnerHandler.syncFollower
ensemble:
  servers: [{ id: 1, log: '0.1-0.3' }, 2, 3]
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 2s, start: 1 }
expect:
  - { established: 3 }
  - { sync: { learner: 1, mode: SNAP } }
breaks: [nothing answered is lost]
until: 4s
