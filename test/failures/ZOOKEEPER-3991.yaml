zablab: 3
ensemble: { servers: 3, release: ~3.6.2, electionPortBindRetry: 0 }
bugs: fixed
steps:
  - { at: 0s, loseName: 1, for: 5s }
  - { at: 0s, start: all }
expect:
  - { state: { 1: FOLLOWING } }
until: 60s
