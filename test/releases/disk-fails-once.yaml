zablab: 3
title: A disk that fails once
asks: One write fails on the disk of 1, which works again at once. 1 joins again and is restarted later. Has it everything?
ensemble: { servers: 3, release: 3.9.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /a, value: '1', through: 3, session: kept } }
  - { at: 5s, slowDisk: 1, latency: 300ms, operations: [append, sync], for: 2s }
  - { at: 5s, failDisk: 1, operations: [append], failures: 1 }
  - { at: 5.1s, write: { path: /b, value: '1', through: 3, session: kept, count: 3 } }
  - { at: 20s, write: { path: /c, value: '1', through: 3, session: kept } }
  - { at: 30s, restart: 1 }
expect:
  - { state: { 1: down } }
breaks: [restart preserves acknowledged state, history is synced before the ACK of NEWLEADER]
until: 50s
