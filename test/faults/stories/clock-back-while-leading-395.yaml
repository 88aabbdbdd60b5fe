zablab: 3
title: A clock is set back while a leader waits for followers, 3.9.5
asks: 3 is elected and then cut off. Its wall clock is set back by 30 s. How long does it wait for a quorum?
source: Leader.getEpochToPropose reads System.currentTimeMillis up to 3.4.10, Time.currentElapsedTime since (ZOOKEEPER-1366)
ensemble: { servers: 3, release: 3.9.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { after: finalizeWaitExpired by 1, partition: [[1, 2], [3]] }
  - { after: finalizeWaitExpired by 2, partition: [[1, 2], [3]] }
  - { at: 5s, clock: 3, jump: -30s }
  - { at: 30s, expect: { state: { 3: LOOKING }, text: 3 gave up after 20 s } }
expect: []
until: 40s
