zablab: 3
name: answered-before-the-commit-arrives
title: The client knows before a follower does
asks: Three writes through the leader; 1.1 opens the session and 1.5 closes it. What does a slow follower show when the session has just ended?
source: 'Leader.tryToCommit: commit(zxid) queues the COMMIT for each follower, zk.commitProcessor.commit answers the client'
ensemble: { servers: 3, tickTime: 800, release: 3.8.0, clientExpiry: false }
network: { latency: 200us, partitions: stall }
seed: one behind
steps:
  - { at: 0s, start: all }
  - { at: 3s, write: { path: /w, value: '1', count: 3, window: 3, through: 3 } }
  - { when: { event: clientAnswered, by: 1, nth: 3 }, delay: [3, 1], latency: 3ms }
  - { when: { event: clientAnswered, by: 1, nth: 4 }, wait: 1ms, expect: { zxid: { 1: '1.4', 2: '1.5', 3: '1.5' } } }
  - { when: { event: clientAnswered, by: 1, nth: 4 }, wait: 20ms, expect: { zxid: { 1: '1.5' } } }
until: 5s
