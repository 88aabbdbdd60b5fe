zablab: 2
ensemble: { servers: 3, release: 3.8.6 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, data: one } }
  - { after: logWriterDied, kill: leader }
until: 2s
