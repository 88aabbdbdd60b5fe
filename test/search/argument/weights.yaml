# Server 1 is a quorum by itself, and loses its disk.
zablab: 3
ensemble: { servers: 3, groups: [[1, 2, 3]], weights: { 1: 3, 2: 1, 3: 1 } }
steps:
  - { at: 0s, start: all }
  - { at: 2s, kill: 1 }
  - { at: 3s, loseDisk: 1 }
  - { at: 3s, partition: [[1], [2, 3]] }
  - { at: 4s, start: 1 }
  - { at: 1s, write: { path: /a, value: '1' } }
until: 10s
