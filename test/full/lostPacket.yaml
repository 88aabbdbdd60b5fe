# A story of a search, in which a packet from 4 to 5 is lost so often that the ensemble does not recover. For verdicts.test.ts.
zablab: 1
name: fuzz
ensemble: { servers: 5, tickTime: 200, initLimit: 10, syncLimit: 3, cnxTimeout: 500, maxNotificationInterval: 400, snapCount: 14, release: 3.9.5, variants: [], clients: 6 }
network: { latency: { bimodal: { fast: 500us..1ms, slow: 15ms..20ms, slowPercent: 3 } } }
disk: { append: 1ms, write: 100us..5ms, save: 1ms..30ms, sync: 100us..5ms }
handOver: 1us..500us
seed: hundred/73219
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 884ms, write: { path: /a, value: 89, through: 2, client: 1, count: 1, window: 2, session: own } }
  - { every: 2s, times: 6, create: { path: /a, by: 1, data: "0" } }
  - { every: 2s, times: 6, create: { path: /b, by: 1, data: "0" } }
  - { at: 8.421s, get: { path: /a/b, by: 3, timeout: 1.2s, watch: true } }
  - { at: 4.975s, closeSession: { by: 2 } }
  - { then: 20ms, get: { path: /a, by: 2, timeout: 1.2s } }
  - { at: 2.193s, exists: { path: /a, by: 1, timeout: 600ms, watch: true } }
  - { then: 20ms, children: { path: /a, by: 1, timeout: 1.2s, watch: true } }
  - { then: 1ms, get: { path: /a/b, by: 1, timeout: 1.2s, sync: true } }
  - { then: 20ms, watch: { path: /b/a, by: 1, timeout: 1.2s } }
  - { then: 20ms, set: { path: /b/a, data: "80", version: -1, by: 1, timeout: 1.2s } }
  - { then: 20ms, set: { path: /a/a, data: "93", version: -1, by: 1, timeout: 1.2s } }
  - { at: 2.835s, multi: { by: 3, timeout: 1.2s, parts: [ { create: { path: /b/a, container: true } }, { delete: { path: /b/a/a, version: 1 } }, { delete: { path: /a/a, version: -1 } } ] } }
  - { then: 0s, set: { path: /b/a, data: "40", version: -1, by: 3, timeout: 4s } }
  - { at: 8.555s, create: { path: /b/a, ephemeral: true, by: 3, through: 2, timeout: 600ms } }
  - { then: 1ms, exists: { path: /a/a, by: 3, timeout: 600ms, watch: true } }
  - { then: 1ms, multi: { by: 3, timeout: 1.2s, parts: [ { delete: { path: /b, version: -1 } }, { create: { path: /b, ephemeral: true } }, { create: { path: /b/a/a, ephemeral: true } }, { set: { path: /a/b, data: "2", version: -1 } } ] } }
  - { then: 1ms, closeSession: { by: 3 } }
  - { then: 0s, children: { path: /a, by: 3, timeout: 1.2s, watch: true } }
  - { then: 0s, closeSession: { by: 3 } }
  - { at: 1.31s, children: { path: /a/b, by: 2, timeout: 600ms } }
  - { at: 775ms, watch: { path: /a/a, by: 3, timeout: 4s, below: true } }
  - { then: 1ms, exists: { path: /b/a, by: 3, timeout: 600ms, watch: true } }
  - { then: 0s, create: { path: /b/a, ttl: 500ms, by: 3, timeout: 4s } }
  - { at: 3.102s, delete: { path: /a/b, version: -1, by: 1, timeout: 1.2s } }
  - { then: 1ms, get: { path: /a, by: 1, timeout: 1.2s, watch: true } }
  - { at: 8.165s, exists: { path: /b/a, by: 3, through: 5, timeout: 4s, sync: true } }
  - { then: 1ms, create: { path: /a, by: 3, timeout: 1.2s } }
  - { then: 20ms, create: { path: /b, by: 3, timeout: 4s } }
  - { at: 2.953s, children: { path: /b/a/a, by: 1, timeout: 600ms, sync: true } }
  - { at: 6.12s, create: { path: /b/a, ephemeral: true, by: 3, timeout: 600ms } }
  - { then: 0s, delete: { path: /a/a, version: -1, by: 3, timeout: 4s } }
  - { then: 1ms, create: { path: /b/a, by: 3, timeout: 4s } }
  - { then: 20ms, create: { path: /b, ephemeral: true, by: 3, timeout: 4s } }
  - { then: 1ms, multi: { by: 3, timeout: 1.2s, parts: [ { create: { path: /b/a/a, ephemeral: true } }, { create: { path: /a/a } }, { create: { path: /a/b, ephemeral: true } } ] } }
  - { then: 1ms, exists: { path: /b/a, by: 3, timeout: 600ms, watch: true } }
  - { at: 122ms, multi: { by: 2, timeout: 4s, parts: [ { delete: { path: /a, version: -1 } }, { delete: { path: /a, version: 1 } }, { check: { path: /b/a/a, version: -1 } }, { set: { path: /a/a, data: "60", version: -1 } } ] } }
  - { then: 20ms, delete: { path: /b/a/a, version: -1, by: 2, timeout: 600ms } }
  - { then: 0s, create: { path: /a/a, ephemeral: true, sequential: true, by: 2, timeout: 600ms } }
  - { then: 0s, create: { path: /a/b, ephemeral: true, sequential: true, by: 2, timeout: 4s } }
  - { then: 1ms, get: { path: /b/a/a, by: 2, timeout: 600ms, watch: true } }
  - { then: 20ms, multi: { by: 2, timeout: 1.2s, parts: [ { set: { path: /b, data: "57", version: 0 } }, { set: { path: /a/a, data: "44", version: -1 } }, { create: { path: /b/a/a, ttl: 1ms } }, { delete: { path: /a/b, version: 1 } } ] } }
  - { at: 5.532s, exists: { path: /a/a, by: 1, through: 4, timeout: 4s, watch: true } }
  - { then: 1ms, multi: { by: 1, timeout: 1.2s, parts: [ { create: { path: /a/a } }, { delete: { path: /a/b, version: -1 } } ] } }
  - { then: 20ms, multi: { by: 1, timeout: 1.2s, parts: [ { create: { path: /b/a } }, { create: { path: /a/b, container: true } }, { create: { path: /a/b } } ] } }
  - { at: 3.086s, set: { path: /b, data: "58", version: -1, by: 2, timeout: 600ms } }
  - { at: 3.206s, get: { path: /b/a, by: 2, timeout: 4s, watch: true, sync: true } }
  - { at: 4.592s, set: { path: /b/a/a, data: "82", version: -1, by: 2, timeout: 1.2s } }
  - { at: 6.827s, multi: { by: 2, timeout: 4s, parts: [ { check: { path: /b/a, version: -1 } }, { set: { path: /b/a/a, data: "23", version: -1 } } ] } }
  - { then: 1ms, delete: { path: /b/a, version: 0, by: 2, timeout: 600ms } }
  - { then: 0s, multi: { by: 2, timeout: 600ms, parts: [ { create: { path: /a, ephemeral: true } }, { create: { path: /a/b, ephemeral: true, sequential: true } } ] } }
  - { at: 2.915s, watch: { path: /b/a/a, by: 2, timeout: 4s, below: true } }
  - { then: 1ms, children: { path: /b/a, by: 2, timeout: 1.2s } }
  - { at: 6.191s, children: { path: /a/b, by: 1, timeout: 600ms, watch: true, sync: true } }
  - { at: 5.648s, children: { path: /a/a, by: 1, timeout: 4s } }
  - { then: 1ms, set: { path: /b/a/a, data: "53", version: -1, by: 1, timeout: 600ms } }
  - { then: 0s, set: { path: /a, data: "13", version: -1, by: 1, timeout: 1.2s } }
  - { then: 0s, multi: { by: 1, timeout: 4s, parts: [ { create: { path: /a/b, ttl: 1ms } }, { set: { path: /b, data: "23", version: -1 } } ] } }
  - { then: 1ms, multi: { by: 1, timeout: 600ms, parts: [ { create: { path: /a } }, { delete: { path: /b/a/a, version: -1 } }, { create: { path: /a/b, ephemeral: true, sequential: true } }, { create: { path: /a/b, ephemeral: true } } ] } }
  - { then: 0s, set: { path: /a/a, data: "36", version: -1, by: 1, timeout: 600ms } }
  - { at: 4.412s, multi: { by: 3, timeout: 600ms, parts: [ { create: { path: /b/a/a, ephemeral: true } }, { set: { path: /a/a, data: "40", version: 0 } }, { create: { path: /b/a, sequential: true } }, { create: { path: /b/a/a, ttl: 30s, sequential: true } } ] } }
  - { then: 0s, children: { path: /a/b, by: 3, timeout: 4s } }
  - { then: 20ms, multi: { by: 3, timeout: 600ms, parts: [ { set: { path: /b, data: "66", version: 1 } } ] } }
  - { at: 6.373s, get: { path: /a/b, by: 2, timeout: 1.2s, watch: true } }
  - { then: 0s, get: { path: /a/a, by: 2, timeout: 4s } }
  - { then: 0s, get: { path: /a/b, by: 2, timeout: 600ms, watch: true } }
  - { then: 0s, children: { path: /a/a, by: 2, timeout: 4s, watch: true } }
  - { then: 0s, create: { path: /b/a, by: 2, timeout: 1.2s } }
  - { then: 0s, get: { path: /b/a/a, by: 2, timeout: 1.2s, watch: true } }
  - { at: 7.944s, get: { path: /a, by: 1, timeout: 1.2s, watch: true } }
  - { then: 0s, watch: { path: /b, by: 1, timeout: 4s } }
  - { then: 20ms, get: { path: /b, by: 1, timeout: 4s, watch: true } }
  - { at: 3.611s, pauseClient: { by: 2 }, for: 2.4s }
  - { at: 3.284s, pause: 1, for: 578ms }
  - { at: 1.128s, clock: 3, jump: -300ms }
  - { at: 5.256s, dropPackets: [ 4, 5 ], percent: 50, ways: both, for: 4.543s }
  - { at: 3.504s, pause: 5, for: 3.629s }
  - { at: 3.418s, clock: 4, jump: 60m }
  - { at: 2.087s, clock: 5, jump: -300ms }
  - { at: 4.464s, pause: 5, for: 2.929s }
  - { at: 2.6s, clock: 3, jump: 10s }
  - { at: 14s, settle: [ 1, 2, 3, 4, 5 ] }
  - { every: 1.617s, from: 14.3s, times: 12, write: { path: /fresh, value: 1, through: leader, client: 4 } }
  - { every: 1.617s, from: 14.6s, times: 12, write: { path: /fresh, value: 2, through: 1, client: 5 } }
  - { every: 1.617s, from: 14.9s, times: 12, write: { path: /fresh, value: 3, through: 2, client: 6 } }
until: 82.2s
