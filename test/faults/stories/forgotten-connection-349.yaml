zablab: 3
title: A connection that a firewall has forgotten, in a release without tcpKeepAlive
asks: As before, but 3.4.9 does not know tcpKeepAlive. Does the election succeed?
source: QuorumCnxManager reads zookeeper.tcpKeepAlive since 3.4.11 and 3.5.4 (ZOOKEEPER-1748)
ensemble: { servers: 3, tcpKeepAlive: true, release: 3.4.9, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 4400s, forget: [1, 2] }
  - { at: 8000s, kill: 3 }
expect:
  - { established: none }
until: 8002s
