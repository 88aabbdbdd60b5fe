zablab: 3
ensemble: { servers: 3, tickTime: 200, maxNotificationInterval: 400,
  release: 3.5.8, spare: [ 4 ], reconfigEnabled: false }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 1, 2, 3, 4 ] }
  - { at: 2s, restart: [ 2, 3 ], members: [ 1, 2, 3, 4 ] }
  - { every: 2.4s, from: 28.056s, times: 14, write: { through: 4, path: /x, value: "1" } }
until: 60s
