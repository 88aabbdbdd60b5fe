zablab: 3
ensemble: { servers: 3, release: 3.6.4, variants: [ no-trunc ] }
network: { partitions: stall }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 300ms, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }
  - { at: 1s, slowDisk: 1, latency: 500ms }
  - { at: 1s, slowDisk: 3, latency: 100ms }
  - { at: 1s, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }
  - { at: 1.05s, restart: 2 }
  - { at: 1.1s, settle: [ 2, 3 ] }
until: 2.5s
