zablab: 3
title: A network that loses packets
asks: A third of all packets between 1, 2 and 3 are lost. Is a leader still elected, and does every write arrive?
source: TCP sends lost data again, first after 200 ms (TCP_RTO_MIN), so packet loss means delay
ensemble: { servers: 3, clients: 1, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, dropPackets: [1, 2], percent: 33 }
  - { at: 0s, dropPackets: [1, 3], percent: 33 }
  - { at: 0s, dropPackets: [2, 3], percent: 33 }
  - { at: 0s, start: all }
  - { at: 60s, write: { path: /x, value: '1', through: 1 } }
expect:
  - { established: any }
  - { answered: [/x] }
  - { value: { at: running, path: /x, is: '1' } }
until: 90s
