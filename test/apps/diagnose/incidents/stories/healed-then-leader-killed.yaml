zablab: 3
name: healed-then-leader-killed
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
steps:
  - { at: 5.015s, start: 2 }
  - { at: 5.110s, start: 3 }
  - { at: 11.153s, start: 1 }
  - { at: 14.275s, partition: [[1], [2, 3]] }
  - { at: 48.303s, heal: all }
  - { at: 51.304s, kill: 3 }
  - { every: 300ms, from: 12.609s, times: 239, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 7.309s, times: 256, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 7.109s, times: 257, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 84.312s
