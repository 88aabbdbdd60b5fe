zablab: 3
ensemble: { servers: 3, tickTime: 500, release: 3.8.0 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: "1", through: 3, session: kept } }
  - { at: 1.5s, slowDisk: 1, latency: 100ms, operations: [ sync ] }
  - { at: 2s, write: { path: /b, value: "1", through: 3, session: kept } }
  - { at: 2.02s, write: { path: /c, value: "1", through: 3, session: kept } }
  - { at: 2.04s, write: { path: /d, value: "1", through: 3, session: kept } }
  - { at: 2.06s, reset: [ 1, 3 ] }
  - { at: 2.5s, slowDisk: 1, latency: normal }
  - { at: 3s, write: { path: /e, value: "1", through: 3, session: kept } }
  - { at: 4s, restart: 1 }
until: 6s
