# A random run whose endless votes go on until a partition ends.
zablab: 3
ensemble: { servers: 5, observers: [4, 5] }
steps:
  - { at: 0s, start: all }
  - { at: 2.338s, partition: [ [ 1, 3 ], [ 2, 4, 5 ] ], for: 57.601s }
  - { at: 7.762s, fillDisk: 2, for: 101ms }
  - { at: 7.864s, restart: 2 }
  - { at: 2.328s, write: { path: /added, value: 0, through: 4, client: 2 } }
  - { at: 54.513s, write: { path: /added, value: 1, through: 2, client: 3 } }
  - { at: 4.726s, write: { path: /added, value: 2, through: 2, client: 4 } }
  - { at: 7.262s, write: { path: /added, value: 3, through: 3, client: 2 } }
  - { at: 7.827s, write: { path: /added, value: 4, through: 2, client: 3 } }
  - { at: 7.768s, write: { path: /added, value: 5, through: 2, client: 4 } }
  - { at: 2.328s, write: { path: /a, value: 0, client: 2 } }
  - { at: 2.328s, write: { path: /b, value: 0, client: 2 } }
  - { at: 2.192s, children: { path: /a/a, by: 6, through: 4, timeout: 40s } }
  - { then: 1ms, children: { path: /b/a/a, by: 6, timeout: 40s, watch: true, sync: true } }
  - { then: 1ms, get: { path: /b/a/a, by: 6, timeout: 12s, watch: true } }
  - { then: 1ms, set: { path: /b/a/a, data: "16", version: -1, by: 6, timeout: 6s } }
  - { then: 0s, children: { path: /b/a, by: 6, timeout: 40s, sync: true } }
  - { at: 54.446s, create: { path: /a/a, ephemeral: true, sequential: true, by: 6, timeout: 40s } }
  - { at: 4.38s, get: { path: /a/a, by: 6, timeout: 12s, watch: true } }
  - { then: 20ms, set: { path: /a/a, data: "12", version: -1, by: 6, timeout: 40s } }
  - { at: 7.191s, watch: { path: /a/b, by: 6, through: 2, timeout: 12s, below: true } }
  - { then: 0s, get: { path: /b/a, by: 6, timeout: 12s, watch: true } }
  - { then: 0s, watch: { path: /a/a, by: 6, timeout: 40s, below: true } }
  - { at: 7.674s, closeSession: { by: 6 } }
  - { then: 20ms, create: { path: /b/a, ephemeral: true, sequential: true, by: 6, timeout: 40s } }
  - { at: 7.735s, get: { path: /b/a/a, by: 6, through: 1, timeout: 6s, watch: true, sync: true } }
  - { after: clientAnswered by 1, children: { path: /, by: 5, sync: true } }
  - { then: 0s, get: { path: /a, by: 5 } }
  - { then: 0s, children: { path: /a, by: 5 } }
  - { then: 0s, get: { path: /b, by: 5 } }
  - { then: 0s, children: { path: /b, by: 5 } }
  - { then: 0s, get: { path: /a/a, by: 5 } }
  - { then: 0s, children: { path: /a/a, by: 5 } }
  - { then: 0s, get: { path: /a/b, by: 5 } }
  - { then: 0s, children: { path: /a/b, by: 5 } }
  - { then: 0s, get: { path: /b/a, by: 5 } }
  - { then: 0s, children: { path: /b/a, by: 5 } }
  - { then: 0s, get: { path: /b/a/a, by: 5 } }
  - { then: 0s, children: { path: /b/a/a, by: 5 } }
  - { after: clientAnswered by 1, children: { path: /, by: 6, sync: true } }
  - { then: 0s, get: { path: /a, by: 6 } }
  - { then: 0s, children: { path: /a, by: 6 } }
  - { then: 0s, get: { path: /b, by: 6 } }
  - { then: 0s, children: { path: /b, by: 6 } }
  - { then: 0s, get: { path: /a/a, by: 6 } }
  - { then: 0s, children: { path: /a/a, by: 6 } }
  - { then: 0s, get: { path: /a/b, by: 6 } }
  - { then: 0s, children: { path: /a/b, by: 6 } }
  - { then: 0s, get: { path: /b/a, by: 6 } }
  - { then: 0s, children: { path: /b/a, by: 6 } }
  - { then: 0s, get: { path: /b/a/a, by: 6 } }
  - { then: 0s, children: { path: /b/a/a, by: 6 } }
  - { every: 9.25s, from: 59.941s, times: 40, write: { path: /fresh, value: 1, through: leader, client: 1 } }
until: 1169.94s
bugs: fixed
seed: u/67
