zablab: 3
ensemble: { zooCfgFile: zoo.cfg, release: 3.8.2 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, roll: all, release: 3.9.6 }
  - { then: 0s, restart: 1, zooCfgFile: zoo.cfg }
  - { then: 0s, waitFor: all, atMost: 30s }
