zablab: 3
title: Rolling upgrade from 3.4.14 straight to 3.9.5
asks: The ensemble is young, and no server has written a snapshot. Does the upgrade work?
source: Learner.syncWithLeader of 3.4.14; FileTxnSnapLog.restore; ZOOKEEPER-3056
ensemble: { servers: 3, release: 3.4.14, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 5s, write: { path: /x, value: '1', through: 3, count: 5 } }
  - { at: 20s, restart: 1, release: 3.9.5 }
  - { at: 40s, restart: 2, release: 3.9.5 }
  - { at: 60s, restart: 3, release: 3.9.5 }
expect:
  - { state: { 1: down, 2: down, 3: down } }
until: 70s
