zablab: 2
ensemble: { servers: 2, variants: [ half-is-a-quorum ] }
steps:
  - { at: 0s, start: 1 }
network: { latency: 1ms }
disk: { sync: 1ms }
until: 300ms
breaks:
  - quorum behind a decision
