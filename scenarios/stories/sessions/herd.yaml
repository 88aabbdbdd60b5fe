# With a thousand clients, each release would cost a thousand events and a thousand requests.
zablab: 3
title:
  en: The herd
  zh-CN: 惊群
asks:
  en: Four clients wait for a lock and watch it. How many wake up when it is released, and how many get it?
  zh-CN: 四个客户端在等一把锁，并监视着它。锁释放时，多少个会被唤醒？多少个能得到它？
answer:
  en: >-
    All four wake up, and one gets the lock. If they stand in line, and each watches only the one before it, a release
    wakes one.
  zh-CN: 四个都被唤醒，只有一个得到锁。如果它们排成队，各自只监视前面的一个，那么每次释放只唤醒一个。
source: 'ZooKeeper Recipes and Solutions: Locks'
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, ephemeral: true, by: alice, through: 1 } }
  - { at: 2.5s, exists: { path: /lock, watch: true, by: bob } }
  - { at: 2.6s, exists: { path: /lock, watch: true, by: carol } }
  - { at: 2.7s, exists: { path: /lock, watch: true, by: dave } }
  - { at: 2.8s, exists: { path: /lock, watch: true, by: erin } }
  - { at: 4s, delete: { path: /lock, by: alice } }
  - { at: 4.1s, create: { path: /lock, ephemeral: true, by: bob }, error: [OK, NODEEXISTS] }
  - { at: 4.1s, create: { path: /lock, ephemeral: true, by: carol }, error: [OK, NODEEXISTS] }
  - { at: 4.1s, create: { path: /lock, ephemeral: true, by: dave }, error: [OK, NODEEXISTS] }
  - { at: 4.1s, create: { path: /lock, ephemeral: true, by: erin }, error: [OK, NODEEXISTS] }
  # In line: each watches the one before it.
  - { at: 6s, create: { path: /line, by: alice } }
  - { at: 6.1s, create: { path: /line/1, ephemeral: true, by: alice } }
  - { at: 6.2s, create: { path: /line/2, ephemeral: true, by: bob } }
  - { at: 6.3s, exists: { path: /line/1, watch: true, by: bob } }
  - { at: 6.4s, create: { path: /line/3, ephemeral: true, by: carol } }
  - { at: 6.5s, exists: { path: /line/2, watch: true, by: carol } }
  - { at: 7s, delete: { path: /line/1, by: alice } }
expect:
  - { node: { path: /line, children: ['2', '3'] } }
until: 8s
