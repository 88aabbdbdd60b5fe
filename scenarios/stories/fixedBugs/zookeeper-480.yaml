zablab: 3
title:
  en: An elected server waits for its own vote
  zh-CN: 当选的服务器等待自己的选票
asks:
  en: Leader 3 restarts so quickly that 1 and 2 still name it as their leader. Does it lead at once?
  zh-CN: 领导者 3 重启得很快，1 和 2 仍然称它为领导者。它会立即领导吗？
answer:
  en: No. It waits for a vote in which the leader says that it leads, although it is that leader.
  zh-CN: 不会。它在等领导者宣称自己正在领导的那张选票，尽管它自己就是那个领导者。
source: ZOOKEEPER-480
ensemble: { servers: 3, variants: [ZOOKEEPER-480], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, slowDisk: 1, latency: 500ms }
  - { at: 1.1s, restart: 3 }
decisions:
  - 'queue 2 sync #1: 400ms'
breaks: [a leader counts itself]
until: 1.5s
