zablab: 2
ensemble: { servers: 3, spare: [4, 5] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, start: [4, 5] }
  - { at: 4s, reconfig: { add: [4, 5], remove: [1] } }
  - { at: 6s, kill: 1 }
until: 10s
