zablab: 3
ensemble: { servers: 3, release: 3.5.9, tickTime: 50 }
network: { latency: 1ms }
bugs: fixed
steps:
  - { at: 0s, delay: [1, 3], latency: 20ms, ways: one, for: 150ms }
  - { at: 0s, start: [1, 3] }
expect:
  - { established: any }
until: 5s
