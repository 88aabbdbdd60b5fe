zablab: 3
title: A server comes back at another address, 3.9.5
asks: The host of 1 is replaced, and its name points to a new address. Does 1 join again?
source: QuorumCnxManager.connectOne resolves the name before each dial (ZOOKEEPER-2982)
ensemble: { servers: 3, release: 3.9.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 60s, kill: 1 }
  - { at: 60s, newAddress: 1 }
  - { at: 61s, start: 1 }
  - { at: 62s, expect: { mode: { 1: follower } } }
expect:
  - { mode: { 1: follower } }
until: 300s
