zablab: 3
ensemble:
  servers: [{ id: 1, log: '1.1-1.5' }, { id: 2, log: '1.1-1.5' }, { id: 3, log: '1.1-1.2' }]
steps:
  - { at: 0s, loseDisk: 2 }
  - { at: 1s, start: [2, 3] }
  - { at: 5s, start: 1 }
until: 15s
