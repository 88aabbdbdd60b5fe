zablab: 3
ensemble: { servers: 3 }
seed: "2"
steps:
  - { at: 0s, start: all }
  - { at: 30s, write: { through: 1, path: /x, value: "1" } }  # added
  - { at: 40s, failDisk: 3, failures: 1, for: 45s }  # added
  - { at: 40s, write: { through: 2, path: /x, value: 4 } }  # added
  - { at: 60s, write: { through: 1, path: /step7, value: 3 } }  # added
  - { at: 80s, restart: 3 }  # added
until: 85s
