zablab: 3
ensemble: { servers: 3, release: 3.8.0, electionPortBindRetry: 0 }
bugs: fixed
steps:
  - { at: 0s, loseName: all, for: 5s }
  - { at: 0s, start: all }
expect:
  - { established: any }
until: 14s
