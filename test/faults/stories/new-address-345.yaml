zablab: 3
title: A server comes back at another address, 3.4.5
asks: The host of 1 is replaced, and its name points to a new address. Does 1 join again?
source: QuorumPeer.QuorumServer keeps the address that it had at the start (ZOOKEEPER-1506, fixed in 3.4.7)
ensemble: { servers: 3, release: 3.4.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 60s, kill: 1 }
  - { at: 60s, newAddress: 1 }
  - { at: 61s, start: 1 }
expect:
  - { mode: { 1: looking } }
until: 300s
