# The leader looks once a minute. A container that never had a child stays.
zablab: 3
title:
  en: Znodes that clean up after themselves
  zh-CN: 自行清理的 znode
asks:
  en: A container loses its last child, and the time to live of another znode is over. When are they deleted?
  zh-CN: 容器失去最后一个子节点，另一个 znode 的存活时间已过。它们何时被删除？
answer:
  en: The leader looks for such znodes once a minute and deletes them then. A container that never had a child stays.
  zh-CN: 领导者每分钟查找一次这样的 znode，并在那时删除。从未有过子节点的容器会保留。
source: ContainerManager.checkContainers
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /jobs, container: true, by: alice, through: 1 } }
  - { at: 2.1s, create: { path: /jobs/1, by: alice } }
  - { at: 2.2s, create: { path: /never-used, container: true, by: alice } }
  - { at: 2.3s, create: { path: /note, ttl: 10s, by: alice } }
  - { at: 5s, delete: { path: /jobs/1, by: alice } }
  - at: 50s
    expect:
      node: { path: /, children: [jobs, never-used, note, zookeeper] }
      text: { en: both are still there, zh-CN: 两者都还在 }
expect:
  - { node: { path: /, children: [never-used, zookeeper] } }
until: 65s
