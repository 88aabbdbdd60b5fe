# A new disk is harmless. The leader then takes the empty server for up to date.
zablab: 3
seed: r3x1
ensemble: { servers: 3, variants: [ZOOKEEPER-1319] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { through: 1, path: /a, value: v } }
  - { at: 3s, restart: all }
  - { at: 6s, kill: 1 }
  - { at: 7s, loseDisk: 1 }
  - { at: 8s, start: 1 }
  - { at: 12s, write: { through: 2, path: /c, value: v } }
until: 25s
