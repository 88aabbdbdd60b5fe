zablab: 3
ensemble: { servers: 3, release: 3.4.5, snapCount: 20 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 3s, create: { path: /a, by: a, through: 3, timeout: 20s } }
  - { at: 3s, slowDisk: 1, latency: 500ms, operations: [save] }
  - { at: 4s, write: { path: /w, value: '1', through: 3, count: 20, client: 9 } }
  - { after: 'snapshotTaken by 1 with reason snapCount', wait: 1ms, create: { path: /a/b, by: a } }
  - { after: 'snapshotTaken by 1 with reason snapCount', wait: 2ms, delete: { path: /a/b, by: a } }
  - { after: 'snapshotTaken by 1 with reason snapCount', wait: 3ms, delete: { path: /a, by: a } }
  - { at: 8s, restart: 1 }
expect:
  - { state: { 1: FOLLOWING } }
until: 12s
