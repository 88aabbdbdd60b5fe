zablab: 3
title: The leader of a young ensemble is upgraded
asks: 3 has led since the first day, with a few writes. It is started again with 3.5.9. Does it come up?
ensemble: { servers: 3, release: 3.4.9, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /x, value: '1', through: 3, count: 5 } }
  - { at: 10s, restart: 3, release: 3.5.9 }
expect:
  - { state: { 3: down } }
  - { established: 2 }
until: 30s
