zablab: 3
name: snap
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
  snapCount: 200
steps:
  - { at: 4.271s, start: 3 }
  - { at: 5.207s, start: 2 }
  - { at: 11.625s, start: 1 }
  - { at: 14.729s, kill: 1 }
  - { at: 14.774s, write: { path: /n, value: v, through: 3, client: 6, count: 700, window: 100 } }
  - { at: 20.087s, start: 1 }
  - { every: 300ms, from: 12.938s, times: 32, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 7.038s, times: 52, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 6.838s, times: 53, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 22.831s
