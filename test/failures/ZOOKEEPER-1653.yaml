zablab: 3
ensemble: { servers: 3, release: 3.4.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 1s, write: { path: /x, value: '1', through: 2 }, optional: true }
  - { at: 3s, start: 3 }
  - { after: snapshotTaken by 3 with reason newLeader, kill: 3, for: 1s }
expect:
  - { state: { 3: FOLLOWING } }
until: 10s
