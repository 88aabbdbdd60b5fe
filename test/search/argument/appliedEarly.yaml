# A follower applies a proposal, and so goes past the transactions before it.
zablab: 3
ensemble: { servers: 3, variants: [deliver-at-proposal] }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 30s, partition: [[3], [1, 2]], for: 22s }
  - { after: stateChanged by 3 with to FOLLOWING, write: { through: leader, path: /x, value: '1' } }
until: 60s
