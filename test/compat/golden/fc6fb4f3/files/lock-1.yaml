zablab: 1
name: program
ensemble: { servers: 3 }
seed: 1/1
steps:
  - { at: 0s, start: all }
  - { when: { event: proposed, nth: 6 }, wait: 1209us, kill: 3, for: 2547ms }
until: 1000h
