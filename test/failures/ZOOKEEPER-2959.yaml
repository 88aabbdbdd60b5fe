zablab: 3
ensemble: { servers: 4, observers: [ 4 ], release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 2, 1, 4, 3 ], apart: 200ms }
  - { after: epochProposed, reset: [ 2, 1 ] }
decisions: [ "1→2 NOTIFICATION #2: 700us" ]
until: 900ms
