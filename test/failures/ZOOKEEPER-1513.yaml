zablab: 3
ensemble: { servers: 3, release: 3.4.5, juteMaxBuffer: 200 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 3s, create: { path: /a, data: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, by: a, through: 3 } }
  - { at: 4s, restart: 1 }
expect:
  - { established: 3 }
until: 8s
