zablab: 3
ensemble: { servers: 3, tickTime: 500, release: 3.8.0 }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, fillDisk: 1, for: 100ms }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, restart: 1 }
expect:
  - { state: { 1: FOLLOWING } }
until: 4s
