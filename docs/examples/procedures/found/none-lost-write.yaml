zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 14s, fillDisk: 1, for: 5s }  # added
  - { at: 16s, write: { through: 3, path: /x, value: "1" } }  # added
  - { at: 50s, partition: [ [ 3 ], [ 1, 2 ] ], for: 75s }  # added
  - { at: 70s, write: { through: 2, path: /step6, value: 1 } }  # added
  - { at: 130s, restart: 1 }  # added
until: 135s
