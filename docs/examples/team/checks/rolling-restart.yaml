# Each server is away for 20 s, and has 10 s to join before the next one stops.
zablab: 3
ensemble: { zooCfgFile: ../conf/zoo.cfg, release: 3.8.4 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, write: { path: /config, value: v1 } }
  - { at: 10s, kill: 1, for: 20s }
  - { at: 40s, kill: 2, for: 20s }
  - { at: 70s, kill: 3, for: 20s }
  - { at: 100s, kill: 4, for: 20s }
  - { at: 130s, kill: 5, for: 20s }
  - { at: 160s, write: { path: /config, value: v2 } }
expect: [{ outage: { atMost: 5s } }, { answered: all }]
