zablab: 1
ensemble: { servers: 2, tickTime: 200 }
steps:
  - { at: 0s, start: all }
  - { after: leaderActive, wait: 50ms, write: { path: /a, value: '1', through: leader } }
expect:
  - { value: { at: running, path: /a, is: '1' } }
until: 600ms
