zablab: 1
name: half-is-a-quorum
ensemble: { servers: 2, variants: [ half-is-a-quorum ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
until: 300ms
breaks:
  - quorum behind a decision
