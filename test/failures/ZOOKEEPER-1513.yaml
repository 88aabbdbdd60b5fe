zablab: 3
ensemble: { servers: 3, release: 3.4.5, juteMaxBuffer: 200 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 3s, create: { path: /a, value: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, by: a, through: 3 } }
  - { at: 4s, restart: 1 }
expect:
  - { state: { 1: FOLLOWING } }
until: 8s
