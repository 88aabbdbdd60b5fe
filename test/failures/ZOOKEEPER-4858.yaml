zablab: 3
ensemble: { servers: 3, release: 3.9.3, snapCount: 20 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 3s, slowDisk: [1, 2], latency: 8s, operations: [save], for: 2s }
  - { at: 4s, write: { path: /w, value: '1', through: 3, count: 20 } }
  - { at: 6s, kill: 3 }
expect:
  - { state: { 2: LEADING } }
until: 9s
