zablab: 3
title: A dead machine on the list, 3.9.5
asks: 5 has been switched off for good, and nothing answers at its address. Now the leader dies. How long does the election take?
source: QuorumCnxManager.initiateConnectionAsync gives each dial a thread of its own (ZOOKEEPER-3756)
ensemble: { servers: 5, release: 3.9.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 10s, kill: 5 }
  - { at: 11s, partition: [[1, 2, 3, 4], [5]] }
  - { at: 60s, kill: 4 }
  - { at: 64.5s, expect: { established: 3 } }
until: 120s
