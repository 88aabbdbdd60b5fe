zablab: 3
title: TRUNC to the last transaction of a snapshot that begins an epoch
asks: 2 has epoch 1 only in snapshot 2.0, and must cut its log back to 1.3. Does it keep that snapshot?
source: zablab fuzz --search phases
ensemble: { servers: 3, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, slowDisk: 2, latency: 500ms, for: 10ms }
  - { at: 1.3s, powerOff: [1, 2, 3], for: 1s }
  - { at: 1.3s, start: [1, 3] }
  - { at: 3s, write: { through: 3, path: /y, value: '2' } }
  - { at: 3s, slowDisk: 1, latency: 100ms }
  - { at: 3s, slowDisk: 3, latency: 60ms }
  - { at: 3.1s, restart: 2 }
  - { at: 5s, restart: 2 }
expect:
  - { value: { at: 2, path: /x, is: '1' } }
until: 7s
