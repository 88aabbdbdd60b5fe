# A million writes to a hundred znodes. bench/README.md has the memory that it takes.
zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { every: 30ms, from: 1s, times: 10000, write: { path: /x, value: v, count: 100, window: 100 } }
until: 305s
