zablab: 3
ensemble: { servers: 4, variants: [ half-is-a-quorum ] }
steps:
  - { at: 0s, partition: [ [ 1, 2 ], [ 3, 4 ] ] }
  - { at: 0s, start: all }
  - { at: 20s, write: { through: 2, path: /x, value: "1" } }
network: { latency: 1ms }
disk: { sync: 1ms }
until: 25s
breaks:
  - quorum behind a decision
  - leadership uniqueness
  - nothing answered is lost
  - committed is on a quorum of disks
  - one elected leader per round
# written by zablab: 60c471d8
