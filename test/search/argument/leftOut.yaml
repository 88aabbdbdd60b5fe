# The second leader does not send what the first one has committed.
zablab: 3
ensemble: { servers: 3, variants: [skip-initial-history] }
steps:
  - { at: 0s, start: all }
  - { at: 8s, write: { through: 3, path: /x, value: '1' } }
  - { at: 8s, slowDisk: 1, latency: 200ms }
  - { after: logSynced by 1 with zxid 1.1, powerOff: [1, 2], for: 2s }
  - { at: 12s, slowDisk: 3, latency: 1s }
  - { at: 14s, kill: 2 }
until: 25s
