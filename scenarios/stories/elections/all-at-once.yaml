# With nothing to tell the candidates apart but their ids, the largest one that is heard in time wins.
zablab: 3
title:
  en: Five fresh servers, all at once
  zh-CN: 五台全新的服务器同时启动
asks:
  en: The same five servers as in fresh-five start together. Which server leads this time, and why?
  zh-CN: 还是 fresh-five 中的那五台服务器，但同时启动。这一次谁是领导者？为什么？
answer:
  en: >-
    All five start together, so each hears of 5 before the election ends. The histories are equal, and 5 has the
    largest id.
  zh-CN: 五台同时启动，所以每台都在选举结束之前听说了 5。历史相同，而 5 的编号最大。
source: FastLeaderElection.totalOrderPredicate; DSN 2011, Phases 0 to 2
bugs: fixed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
# Whether a follower comes early enough for an empty DIFF, or is sent a SNAP, depends on the seed.
expect:
  - { leader: first quorum }
  - { established: any }
  - { followers: everyone else }
  - { epoch: { running: { current: 1, accepted: 1 } } }
  - { log: { running: 0 } }
until: 3s
