zablab: 3
name: fuzz
ensemble: { servers: 3, tickTime: 200, initLimit: 7, syncLimit: 3, cnxTimeout: 500, maxNotificationInterval: 400, snapshotSizeFactor: 1, release: 3.9.5, variants: [], clients: 4, clientExpiry: false }
network: { partitions: stall, latency: 500us..2ms }
disk: { append: 20us, write: 100us, save: 1ms, sync: 1ms..5ms }
handOver: 1us..5ms
seed: dec27/42683
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { every: 700ms, times: 3, create: { path: /a, by: 1, data: "0" } }
  - { at: 856ms, children: { path: /a, by: 2, timeout: 1.2s, watch: true } }
  - { then: 0s, set: { path: /b, data: "90", version: -1, by: 2, timeout: 1.2s } }
  - { then: 1ms, children: { path: /b, by: 2, timeout: 4s, watch: true, sync: true } }
  - { then: 0s, create: { path: /a, by: 2, timeout: 600ms, acl: world:anyone:rw } }
  - { then: 0s, create: { path: /b, by: 2, timeout: 600ms, acl: world:anyone:cdr } }
  - { then: 1ms, create: { path: /a/a, ephemeral: true, sequential: true, by: 2, timeout: 600ms } }
  - { at: 2.161s, exists: { path: /b, by: 1, timeout: 600ms, watch: true } }
  - { at: 2.161s, get: { path: /a, by: 2, timeout: 600ms, watch: true } }
  - { at: 2.161s, create: { path: /a/a, ephemeral: true, sequential: true, by: 3, timeout: 4s } }
  - { at: 901ms, children: { path: /a/a, by: 2, timeout: 1.2s, sync: true } }
  - { then: 20ms, create: { path: /a/a, ephemeral: true, by: 2, timeout: 1.2s } }
  - { then: 20ms, get: { path: /b, by: 2, timeout: 4s, watch: true } }
  - { then: 1ms, delete: { path: /b, version: 1, by: 2, timeout: 1.2s } }
  - { then: 1ms, children: { path: /b, by: 2, timeout: 600ms } }
  - { then: 0s, create: { path: /b, ttl: 1ms, sequential: true, by: 2, timeout: 4s } }
  - { at: 2.116s, multi: { by: 1, timeout: 1.2s, parts: [ { create: { path: /b, ephemeral: true } }, { set: { path: /a/a, data: "9", version: -1 } } ] } }
  - { then: 20ms, get: { path: /a/a, by: 1, timeout: 600ms, watch: true } }
  - { then: 0s, create: { path: /a/a, by: 1, timeout: 600ms, acl: world:anyone:cdr } }
  - { then: 1ms, closeSession: { by: 1 } }
  - { then: 0s, exists: { path: /b, by: 1, timeout: 4s, watch: true } }
  - { then: 0s, children: { path: /a, by: 1, timeout: 1.2s, watch: true, sync: true } }
  - { at: 2.441s, create: { path: /a/a, ephemeral: true, by: 1, timeout: 4s } }
  - { then: 1ms, get: { path: /a/a, by: 1, timeout: 4s, watch: true } }
  - { at: 2.227s, exists: { path: /a, by: 1, through: 3, timeout: 600ms, watch: true } }
  - { at: 612ms, set: { path: /b, data: "81", version: 0, by: 2, through: 1, timeout: 600ms } }
  - { at: 1.099s, multi: { by: 1, timeout: 4s, parts: [ { delete: { path: /b, version: 1 } }, { check: { path: /a, version: 1 } } ] } }
  - { at: 1.099s, exists: { path: /a, by: 2, timeout: 4s, watch: true } }
  - { at: 1.099s, get: { path: /b, by: 3, timeout: 600ms } }
  - { at: 1.101s, get: { path: /a, by: 1, timeout: 600ms } }
  - { at: 1.101s, create: { path: /a, sequential: true, by: 2, timeout: 1.2s } }
  - { at: 1.101s, children: { path: /a/a, by: 3, timeout: 4s } }
  - { at: 450ms, write: { path: /a, value: 39, through: leader, client: 1, count: 2, window: 2, session: kept } }
  - { at: 550ms, kill: [ 1 ] }
  - { then: 450ms, write: { path: /a, value: 840, through: leader, client: 2, count: 5, window: 1, session: own } }
  - { then: 100ms, kill: 2 }
  - { then: 1ms, flipByte: 2, of: { record: 1 } }
  - { then: 150ms, repairDisk: 2 }
  - { then: 0s, start: 2 }
  - { then: 450ms, write: { path: /a, value: 138, through: leader, client: 3, count: 5, window: 2, session: own } }
  - { then: 100ms, kill: [ 3 ] }
  - { then: 10ms, start: [ 1 ] }
  - { then: 550ms, write: { path: /a, value: 565, through: leader, client: 1, count: 4, window: 2, session: own } }
  - { then: 100ms, restart: [ 2, 1 ] }
  - { then: 100ms, start: [ 3 ] }
  - { at: 2.761s, settle: [ 1, 2, 3 ] }
  - { every: 300ms, from: 2.762s, times: 122, write: { path: /fresh, value: 1, through: leader, client: 4 } }
  - { after: clientAnswered by 4, children: { path: /, by: 1, sync: true } }
  - { then: 0s, get: { path: /a, by: 1 } }
  - { then: 0s, children: { path: /a, by: 1 } }
  - { then: 0s, get: { path: /b, by: 1 } }
  - { then: 0s, children: { path: /b, by: 1 } }
  - { then: 0s, get: { path: /a/a, by: 1 } }
  - { then: 0s, children: { path: /a/a, by: 1 } }
  - { after: clientAnswered by 4, children: { path: /, by: 2, sync: true } }
  - { then: 0s, get: { path: /a, by: 2 } }
  - { then: 0s, children: { path: /a, by: 2 } }
  - { then: 0s, get: { path: /b, by: 2 } }
  - { then: 0s, children: { path: /b, by: 2 } }
  - { then: 0s, get: { path: /a/a, by: 2 } }
  - { then: 0s, children: { path: /a/a, by: 2 } }
  - { after: clientAnswered by 4, children: { path: /, by: 3, sync: true } }
  - { then: 0s, get: { path: /a, by: 3 } }
  - { then: 0s, children: { path: /a, by: 3 } }
  - { then: 0s, get: { path: /b, by: 3 } }
  - { then: 0s, children: { path: /b, by: 3 } }
  - { then: 0s, get: { path: /a/a, by: 3 } }
  - { then: 0s, children: { path: /a/a, by: 3 } }
until: 73.8s
