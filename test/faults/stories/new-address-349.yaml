zablab: 3
title: A server comes back at another address, 3.4.9
asks: The host of 1 is replaced, and its name points to a new address. Does 1 join again?
source: QuorumCnxManager.connectOne resolves the name again after a dial has failed (ZOOKEEPER-1506)
ensemble: { servers: 3, release: 3.4.9, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 60s, kill: 1 }
  - { at: 60s, newAddress: 1 }
  - { at: 61s, start: 1 }
  - { at: 64s, expect: { mode: { 1: looking } } }
expect:
  - { mode: { 1: follower } }
until: 300s
