zablab: 3
name: quorum-lost
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 5.123s, start: 2 }
  - { at: 5.300s, start: 3 }
  - { at: 11.003s, start: 1 }
  - { at: 14.432s, kill: 1 }
  - { at: 16.478s, kill: 2 }
  - { at: 32.662s, start: 2 }
  - { at: 39.495s, start: 1 }
  - { every: 300ms, from: 12.699s, times: 98, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 7.399s, times: 116, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 7.199s, times: 116, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 42.289s
