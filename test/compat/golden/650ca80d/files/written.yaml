zablab: 2
ensemble: { servers: 2, variants: [ half-is-a-quorum ] }
steps:
  - { at: 0s, cut: [ 1, 2 ] }
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: "1" } }
network: { latency: 1ms }
disk: { sync: 1ms }
until: 1.5s
breaks:
  - quorum behind a decision
  - leadership uniqueness
  - nothing answered is lost
  - committed is on a quorum of disks
  - one elected leader per round
