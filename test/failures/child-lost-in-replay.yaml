zablab: 3
bugs: fixed
ensemble: { servers: 3, snapCount: 8, variants: [ child-lost-in-replay ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 900ms, slowDisk: 1, latency: 1s, operations: [ save ] }
  - { at: 1s, create: { path: /a, by: alice, through: 2 } }
  - { every: 20ms, from: 1.02s, times: 6, create: { path: /b, sequential: true, by: alice } }
  - { after: snapshotTaken by 1 with reason snapCount, delete: { path: /a, by: alice } }
  - { after: snapshotTaken by 1 with reason snapCount, wait: 20ms, create: { path: /a, by: alice } }
  - { after: snapshotTaken by 1 with reason snapCount, wait: 40ms, create: { path: /a/a, by: alice } }
  - { at: 4s, restart: 1 }
  - { at: 7s, create: { path: /c, by: alice } }
until: 8s
