zablab: 3
ensemble: { servers: 3, release: 3.4.9 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 3s, write: { path: /x, value: '1', through: 3 } }
  - { at: 4s, slowDisk: 1, latency: 8s, operations: [save] }
  - { at: 5s, kill: 3 }
expect:
  - { established: 2 }
until: 9s
