zablab: 3
name: leader-partitioned
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 3.608s, start: 3 }
  - { at: 3.692s, start: 2 }
  - { at: 7.146s, start: 1 }
  - { at: 9.827s, partition: [[3], [1, 2]] }
  - { at: 35.853s, heal: all }
  - { every: 300ms, from: 7.990s, times: 138, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 5.090s, times: 147, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 4.890s, times: 148, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 49.473s
