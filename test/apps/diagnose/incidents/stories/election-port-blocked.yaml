zablab: 3
name: election-port-blocked
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
steps:
  - { at: 0.988s, start: 2 }
  - { at: 1.183s, start: 3 }
  - { at: 2.448s, start: 1 }
  - { at: 4.828s, blockPort: 1, port: election }
  - { at: 7.828s, kill: 3 }
  - { at: 23.880s, heal: all }
  - { every: 300ms, from: 2.953s, times: 113, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 1.853s, times: 117, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 1.953s, times: 116, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 37.047s
