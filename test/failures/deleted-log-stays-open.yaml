zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ deleted-log-stays-open ] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, fillDisk: 3, for: 100ms }
  - { at: 2s, write: { through: 1, path: /a, value: "1" }, optional: true }
  - { at: 5s, kill: 1 }
  - { at: 7s, write: { through: 2, path: /x, value: "1", client: 2 } }
  - { at: 8s, kill: [ 2, 3 ] }
  - { at: 9s, start: [ 1, 3 ] }
until: 12s
