zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [ leads-without-epoch ] }
steps:
  - { at: 0s, start: [ 2, 3 ] }
  - { at: 100ms, failDisk: 3, operations: [ write ], failures: 1 }
  - { at: 1s, start: 1 }
  - { at: 4s, restart: 3 }
until: 5s
