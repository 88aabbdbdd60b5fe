zablab: 3
name: zookeeper-2959
ensemble: { servers: 4, observers: [ 4 ], tickTime: 200, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 2.93s, pause: 2, for: 4s }
  - { after: leaderEstablished, wait: 1s, pause: 3, for: 1.5s }
until: 7.5s
breaks:
  - leadership uniqueness
