zablab: 3
ensemble: { servers: [{ id: 1, log: "1.1" }, { id: 2, log: "1.1" }, { id: 3, log: "1.1-1.2" }], release: 3.8.0, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, slowDisk: 2, latency: 300ms, operations: [sync] }
  - { at: 0s, start: [2, 3] }
  - { after: leaderEstablished, kill: 3 }
  - { after: leaderEstablished, powerOff: 2, for: 1s }
  - { after: leaderEstablished, start: 1 }
until: 20s
