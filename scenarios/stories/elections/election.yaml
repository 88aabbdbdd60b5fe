# What `zablab run` plays if no story is named. It has no `until`, so that added steps decide its end.
zablab: 3
title:
  en: An election
  zh-CN: 一次选举
asks:
  en: Three new servers start together. Which one becomes the leader?
  zh-CN: 三台全新的服务器同时启动。哪一台成为领导者？
answer:
  en: >-
    Each server votes for the best candidate that it hears of: the highest epoch, then the highest zxid, then the largest
    id. New servers differ only in their ids, so 3 leads.
  zh-CN: 每台服务器都投给自己所知的最佳候选者：先比纪元，再比 zxid，最后比编号。全新的服务器只有编号不同，所以 3 成为领导者。
source: FastLeaderElection.totalOrderPredicate
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
expect:
  - { leader: first quorum }
  - { established: any }
