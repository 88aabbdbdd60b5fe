zablab: 2
ensemble: { servers: 4, variants: [ half-is-a-quorum ] }
steps:
  - { at: 0s, partition: [ [ 1, 2 ], [ 3, 4 ] ] }
  - { at: 0s, start: all }
  - { at: 10s, restart: 4 }
  - { at: 20s, write: { through: 2, path: /x, value: "1" } }
until: 25s
breaks:
  - quorum behind a decision
  - leadership uniqueness
  - nothing answered is lost
  - leader completeness
  - committed is on a quorum of disks
  - one elected leader per round
