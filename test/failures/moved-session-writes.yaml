zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ moved-session-writes ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, through: 1, by: 1 } }
  - { at: 2s, delay: [ 1, 3 ], latency: 1s, for: 10ms }
  - { at: 2s, set: { path: /x, data: old, through: 1, by: 1 } }
  - { at: 2.1s, set: { path: /x, data: new, through: 2, by: 1 } }
until: 4s
