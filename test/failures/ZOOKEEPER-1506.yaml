zablab: 3
ensemble: { servers: 3, release: 3.4.5 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 5s, kill: 1 }
  - { at: 5s, newAddress: 1 }
  - { at: 6s, start: 1 }
expect:
  - { state: { 1: FOLLOWING } }
until: 90s
