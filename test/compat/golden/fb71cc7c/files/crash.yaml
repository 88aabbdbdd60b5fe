zablab: 2
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: leader, for: 2s }
