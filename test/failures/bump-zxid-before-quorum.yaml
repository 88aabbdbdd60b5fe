zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [ bump-zxid-before-quorum ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, partition: [ [ 1 ], [ 2, 3 ] ] }
  - { at: 2s, partition: [ [ 3, 1 ], [ 2 ] ] }
  - { at: 3.5s, partition: [ [ 1 ], [ 2 ], [ 3 ] ] }
  - { at: 4s, write: { through: 3, path: /x, value: "1" } }
  - { after: epochProposed by 1, cut: [ 1, 2 ] }
  - { at: 4s, partition: [ [ 2, 1 ], [ 3 ] ] }
  - { at: 5s, partition: [ [ 2, 3 ], [ 1 ] ] }
  - { at: 7s, write: { through: 3, path: /x, value: "1" } }
  - { at: 7s, partition: [ [ 1, 3 ], [ 2 ] ] }
until: 8.5s
