# ZOOKEEPER-2099. The servers still have the same znodes when the story ends.
zablab: 3
ensemble: { servers: 4, observers: [4], tickTime: 200, variants: [ZOOKEEPER-2099], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 500ms, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, partition: [[2, 1], [3, 4]] }
  - { at: 1s, restart: 2 }
  - { at: 2.2s, write: { through: 1, path: /x, value: '1' } }
  - { at: 3s, partition: [[4], [1, 2, 3]] }
  - { at: 3s, restart: 2 }
  - { at: 4s, write: { through: 2, path: /x, value: '1' } }
  - { at: 5s, partition: [[2], [1, 3, 4]] }
decisions:
  - '1→2 dial quorum #1: 2ms'
breaks: [total order, prefix consistency, history consistency, restart preserves acknowledged state]
until: 7s
