zablab: 3
ensemble: { servers: 1, standalone: true, release: 3.5.6,
  snapshotTrustEmpty: true }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: "1", through: 1 } }
  - { at: 2s, loseDisk: 1, part: snapshots }
until: 3s
