# Server 3 leads with the last zxid that it has applied, although its log has more.
zablab: 3
ensemble: { servers: 3, release: 3.8.0, variants: [ log-writer-first ],
  clients: 4,
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
handOver: 100us
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /step2, value: "1" } }
  - { at: 2s, kill: 3 }
  - { at: 3s, write: { through: 2, path: /step4, value: "1" } }
  - { at: 3s, write: { through: 2, path: /step5, value: "1" } }
  - { at: 3s, write: { through: 2, path: /step6, value: "1" } }
  - { at: 3s, write: { through: 2, path: /step7, value: "1" } }
  - { at: 4s, settle: [ 2, 3 ] }
  - { at: 2315.202ms, write: { path: /added1, value: 1, through: 2, client: 3, session: kept } }
  - { at: 3002.101ms, write: { path: /added2, value: 1, through: 2, client: 3, session: kept } }
  - { at: 14660.451ms, settle: [ 1, 2, 3 ] }
  - { at: 14665.552ms, settle: [ 1, 3 ] }
until: 47.788s
