zablab: 3
title: "Canary: with this bug half of the servers elect a leader, and zablab must notice"
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, start: [1, 2] }
until: 5s
breaks: [quorum behind a decision]
