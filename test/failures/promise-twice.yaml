zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [ promise-twice ] }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, cut: [ 2, 3 ] }
  - { at: 0s, start: [ 1, 2 ] }
  - { at: 215ms, pause: 2 }
  - { at: 215ms, restart: 1 }
  - { at: 215ms, start: 3 }
  - { at: 446ms, kill: 1 }
  - { at: 500ms, cut: [ 1, 3 ] }
  - { at: 500ms, resume: 2 }
  - { at: 600ms, start: 1 }
until: 2s
