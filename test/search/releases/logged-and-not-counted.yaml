zablab: 3
name: logged-and-not-counted
ensemble: { servers: [{ id: 1, log: "1.1" }, { id: 2, log: "1.1" }, { id: 3, log: "1.1-1.2" }], release: 3.8.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [2, 3] }
  - { after: leaderEstablished, kill: 3 }
  - { after: leaderEstablished, start: 1 }
until: 20s
breaks: [ leader completeness ]
