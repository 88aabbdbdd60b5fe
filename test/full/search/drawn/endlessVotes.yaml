zablab: 3
ensemble:
  {
    zooCfg: "tickTime=2000

      initLimit=10

      syncLimit=5

      dataDir=/d

      clientPort=2181

      reconfigEnabled=true

      standaloneEnabled=false

      server.1=zk1.vm.corp:2888:3888

      server.2=zk2.vm.corp:2888:3888

      server.3=zk3.vm.corp:2888:3888\n",
    spare: [ 4, 5 ],
    release: 3.9.4
  }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 25s, reconfig: { add: [ 4, 5 ], remove: [ 1, 2 ], through: 3 } }
  - { at: 45s, kill: [ 1, 2 ] }
  - { at: 60s, kill: 4, for: 30s }
  - { at: 15.546s, partition: [ [ 2, 3, 4 ], [ 1, 5 ] ], for: 12.201s }
  - { at: 43.244s, partition: [ [ 2, 3 ], [ 1, 4, 5 ] ], for: 1.801s }
  - { after: newLeaderAckSent, wait: 0s, partition: [ [ 3 ], [ 1, 2, 4, 5 ] ], for: 17.401s }
  - { after: syncDecided, wait: 1ms, partition: [ [ 1, 2, 3 ], [ 4, 5 ] ], for: 27.801s }
  - { at: 51.266s, flap: [ 4, 2 ], down: 10s, up: 10s, for: 6.201s }
  - { at: 15.046s, write: { path: /added, value: 0, through: 4, client: 3 } }
  - { at: 17.24s, write: { path: /added, value: 1, through: 2, client: 4 } }
  - { at: 25.88s, write: { path: /added, value: 2, through: 2, client: 5 } }
  - { at: 43.234s, write: { path: /added, value: 3, through: 5, client: 3 } }
  - { at: 43.349s, write: { path: /added, value: 4, through: 4, client: 4 } }
  - { at: 44.028s, write: { path: /added, value: 5, through: 3, client: 5 } }
  - { at: 55.413s, write: { path: /added, value: 6, through: 1, client: 3 } }
  - { at: 53.389s, write: { path: /added, value: 7, through: 5, client: 4 } }
  - { at: 55.527s, write: { path: /added, value: 8, through: 3, client: 5 } }
  - { at: 1ms, write: { path: /added, value: 9, through: 1, client: 3 } }
  - { at: 5.839s, write: { path: /added, value: 10, through: 3, client: 4 } }
  - { at: 12.255s, write: { path: /added, value: 11, through: 2, client: 5 } }
  - { at: 51.256s, write: { path: /added, value: 12, through: 4, client: 3 } }
  - { at: 52.781s, write: { path: /added, value: 13, through: 4, client: 4 } }
  - { at: 54.359s, write: { path: /added, value: 14, through: 2, client: 5 } }
  - { at: 1ms, write: { path: /a, value: 0, client: 3 } }
  - { at: 1ms, write: { path: /b, value: 0, client: 3 } }
  - { at: 15.023s, set: { path: /b/a/a, data: "65", version: 0, by: 7, through: 1, timeout: 6s } }
  - { then: 1ms, children: { path: /a, by: 7, timeout: 6s } }
  - { at: 16.929s, set: { path: /b/a/a, data: "76", version: -1, by: 7, through: 4, timeout: 40s } }
  - { then: 20ms, get: { path: /b, by: 7, timeout: 40s, watch: true } }
  - { at: 25.656s, set: { path: /a/b, data: "18", version: 0, by: 6, timeout: 40s } }
  - { then: 0s, create: { path: /a/a, by: 6, timeout: 6s } }
  - { then: 1ms, closeSession: { by: 6 } }
  - { at: 43.101s, multi: { by: 7, timeout: 6s, parts: [ { check: { path: /a/a, version: -1 } }, { create: { path: /b, ttl: 30s } } ] } }
  - { then: 0s, get: { path: /b, by: 7, timeout: 6s, watch: true, sync: true } }
  - { at: 43.187s, create: { path: /b, sequential: true, by: 7, timeout: 12s } }
  - { then: 0s, exists: { path: /a/b, by: 7, timeout: 40s } }
  - { at: 43.82s, multi: { by: 7, timeout: 12s, parts: [ { create: { path: /b/a/a, container: true } }, { delete: { path: /b/a/a, version: -1 } }, { create: { path: /b, ephemeral: true } } ] } }
  - { then: 20ms, exists: { path: /b/a, by: 7, timeout: 12s } }
  - { then: 0s, closeSession: { by: 7 } }
  - { then: 1ms, get: { path: /a/b, by: 7, timeout: 40s } }
  - { then: 0s, get: { path: /a/b, by: 7, timeout: 40s, watch: true } }
  - { then: 0s, get: { path: /a/a, by: 7, timeout: 6s } }
  - { at: 54.923s, exists: { path: /b/a, by: 7, timeout: 40s, watch: true } }
  - { at: 53.066s, get: { path: /b/a/a, by: 7, timeout: 12s } }
  - { then: 0s, exists: { path: /b, by: 7, timeout: 40s, watch: true } }
  - { then: 20ms, pauseClient: { by: 7 }, for: 12s }
  - { at: 55.226s, exists: { path: /a, by: 6, timeout: 40s, watch: true } }
  - { then: 0s, multi: { by: 6, timeout: 12s, parts: [ { delete: { path: /b/a, version: 0 } }, { create: { path: /b, ttl: 1ms } }, { set: { path: /b/a, data: "84", version: -1 } } ] } }
  - { then: 0s, exists: { path: /a/b, by: 6, timeout: 40s } }
  - { then: 0s, set: { path: /a/a, data: "10", version: -1, by: 6, timeout: 6s } }
  - { then: 0s, create: { path: /a/a, ephemeral: true, by: 6, timeout: 40s } }
  - { then: 20ms, children: { path: /b, by: 6, timeout: 6s } }
  - { at: 1ms, children: { path: /b, by: 6, timeout: 6s, watch: true } }
  - { then: 0s, children: { path: /a, by: 6, timeout: 6s } }
  - { then: 20ms, set: { path: /b/a/a, data: "93", version: -1, by: 6, timeout: 40s } }
  - { then: 1ms, create: { path: /b/a, by: 6, timeout: 12s } }
  - { then: 0s, set: { path: /b, data: "44", version: -1, by: 6, timeout: 6s } }
  - { then: 1ms, get: { path: /a, by: 6, timeout: 6s, watch: true } }
  - { at: 5.609s, create: { path: /b/a/a, ephemeral: true, by: 6, timeout: 40s } }
  - { then: 0s, closeSession: { by: 6 } }
  - { then: 0s, multi: { by: 6, timeout: 40s, parts: [ { create: { path: /a/a } }, { delete: { path: /b/a/a, version: -1 } }, { create: { path: /a, ephemeral: true, sequential: true } }, { create: { path: /b, ephemeral: true, sequential: true } } ] } }
  - { then: 0s, delete: { path: /b/a, version: -1, by: 6, timeout: 6s } }
  - { then: 0s, exists: { path: /a, by: 6, timeout: 40s, watch: true } }
  - { then: 0s, set: { path: /a/a, data: "3", version: 0, by: 6, timeout: 40s } }
  - { at: 12.072s, multi: { by: 7, through: 4, timeout: 40s, parts: [ { create: { path: /a/b, ttl: 30s } }, { set: { path: /b/a/a, data: "44", version: 0 } } ] } }
  - { at: 51.213s, delete: { path: /b/a, version: -1, by: 7, through: 2, timeout: 40s } }
  - { then: 20ms, set: { path: /b/a/a, data: "4", version: 0, by: 7, timeout: 6s } }
  - { then: 1ms, exists: { path: /b/a, by: 7, timeout: 6s, watch: true } }
  - { then: 20ms, watch: { path: /b/a/a, by: 7, timeout: 6s } }
  - { then: 0s, create: { path: /a, ephemeral: true, by: 7, timeout: 6s } }
  - { then: 20ms, watch: { path: /b/a/a, by: 7, timeout: 12s, below: true } }
  - { at: 52.387s, get: { path: /b/a, by: 6, timeout: 6s } }
  - { then: 0s, exists: { path: /b/a, by: 6, timeout: 6s, watch: true, sync: true } }
  - { then: 0s, set: { path: /b/a, data: "13", version: -1, by: 6, timeout: 6s } }
  - { at: 53.99s, children: { path: /a/b, by: 7, timeout: 12s, watch: true } }
  - { after: clientAnswered by 2, children: { path: /, by: 6, sync: true } }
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
  - { after: clientAnswered by 2, children: { path: /, by: 7, sync: true } }
  - { then: 0s, get: { path: /a, by: 7 } }
  - { then: 0s, children: { path: /a, by: 7 } }
  - { then: 0s, get: { path: /b, by: 7 } }
  - { then: 0s, children: { path: /b, by: 7 } }
  - { then: 0s, get: { path: /a/a, by: 7 } }
  - { then: 0s, children: { path: /a/a, by: 7 } }
  - { then: 0s, get: { path: /a/b, by: 7 } }
  - { then: 0s, children: { path: /a/b, by: 7 } }
  - { then: 0s, get: { path: /b/a, by: 7 } }
  - { then: 0s, children: { path: /b/a, by: 7 } }
  - { then: 0s, get: { path: /b/a/a, by: 7 } }
  - { then: 0s, children: { path: /b/a/a, by: 7 } }
  - { every: 9.25s, from: 110.001s, times: 40, write: { path: /fresh, value: 1, through: leader, client: 2 } }
seed: 1/27
until: 1220s
