zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [ ignore-zxid-seen ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /x, through: 1, by: 1 } }
  - { at: 2s, pause: 3, for: 3s }
  - { at: 4.5s, set: { path: /x, data: new, through: 1, by: 1 } }
  - { at: 5s, get: { path: /x, through: 3, by: 1 } }
until: 7s
