zablab: 3
title:
  en: An epoch is used twice
  zh-CN: 同一个纪元用了两次
asks:
  en: A leader restarts before anything is written in its epoch. Which epoch does it propose next?
  zh-CN: 领导者在自己的纪元里还没有任何写入就重启了。它接下来提议哪个纪元？
answer:
  en: Epoch 1 again. It takes the epoch from its last transaction, and does not remember the one that it has accepted.
  zh-CN: 还是纪元 1。它根据最后一个事务推算纪元，不记得自己已经接受过的纪元。
source: ZOOKEEPER-335, ZOOKEEPER-1081, ZOOKEEPER-1082
bugs: fixed
ensemble: { servers: 1, variants: [ZOOKEEPER-335] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, restart: 1 }
breaks: [a new epoch is higher]
until: 1.5s
