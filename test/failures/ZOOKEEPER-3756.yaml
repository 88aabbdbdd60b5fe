zablab: 3
ensemble: { servers: 5, release: 3.5.7, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 10s, kill: 5 }
  - { at: 11s, partition: [[1, 2, 3, 4], [5]] }
  - { at: 60s, kill: 4 }
expect:
  - { outage: { atMost: 4s } }
until: 120s
