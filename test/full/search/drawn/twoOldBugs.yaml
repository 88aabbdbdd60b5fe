zablab: 3
ensemble: { servers: 3, release: 3.8.4 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, write: { path: /config, value: v1 } }
  - { at: 10s, kill: 1, for: 30s }
  - { at: 70s, kill: 2, for: 30s }
  - { at: 130s, kill: 3, for: 30s }
  - { at: 190s, write: { path: /config, value: v2 } }
  - { at: 128.71s, fillDisk: 2, for: 101ms }
  - { at: 128.812s, restart: 2 }
  - { at: 129.969s, fillDisk: 1, for: 600ms }
  - { at: 130.57s, restart: 1 }
  - { at: 4.888s, fillDisk: 1, for: 201ms }
  - { at: 5.09s, restart: 1 }
  - { at: 164.611s, fillDisk: 2, for: 1ms }
  - { at: 164.613s, restart: 2 }
  - { at: 128.709s, write: { path: /added, value: 0, through: 3, client: 3 } }
  - { at: 128.725s, write: { path: /added, value: 1, through: 1, client: 4 } }
  - { at: 128.782s, write: { path: /added, value: 2, through: 1, client: 5 } }
  - { at: 129.959s, write: { path: /added, value: 3, through: 3, client: 3 } }
  - { at: 130.282s, write: { path: /added, value: 4, through: 2, client: 4 } }
  - { at: 130.035s, write: { path: /added, value: 5, through: 2, client: 5 } }
  - { at: 4.887s, write: { path: /added, value: 6, through: 2, client: 3 } }
  - { at: 5.006s, write: { path: /added, value: 7, through: 1, client: 4 } }
  - { at: 4.956s, write: { path: /added, value: 8, through: 3, client: 5 } }
  - { at: 164.601s, write: { path: /added, value: 9, through: 3, client: 3 } }
  - { at: 164.612s, write: { path: /added, value: 10, through: 2, client: 4 } }
  - { at: 164.613s, write: { path: /added, value: 11, through: 1, client: 5 } }
  - { every: 9.25s, from: 210.001s, times: 40, write: { path: /fresh, value: 1, through: leader, client: 2 } }
seed: 1/43
until: 1320s
