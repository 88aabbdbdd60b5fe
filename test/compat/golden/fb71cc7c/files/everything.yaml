zablab: 2
name: everything
title: { en: Everything, zh-CN: 样样俱全 }
asks: What do all the steps look like?
answer: Like this.
source: docs/stories.md
ensemble:
  servers: [1, 2, { id: 3, log: '3.1-3.7' }, 4, 5, 6]
  observers: [6]
  spare: [7]
  tickTime: 2000
  release: 3.9.5
  variants: []
network:
  latency: 1ms..3ms
  partitions: drop
  links: [{ from: 1, to: 2, latency: 10ms }]
disk: { append: 20us, sync: 2ms..5ms }
seed: a word or two
steps:
  - { at: 0s, start: [1, 2, 3], apart: 100ms }
  - { then: 1s, start: [4, 5, 6] }
  - { every: 1s, from: 3s, times: 2, delay: [1, 2], latency: 20ms }
  - { after: 2nd learnerActive by 3, wait: 1ms, read: { path: /x, through: 3 } }
  - { when: { event: stateChanged, to: LEADING, by: 3 }, wait: 2s, pause: 4, for: 1s }
  - { at: 6s, cut: [1, 2], ways: one }
  - { at: 6s, heal: [1, 2] }
  - { at: 7s, partition: [[1, 2, 3], [3, 4, 5, 6]], for: 200ms }
  - { at: 8s, bridge: 3, for: 100ms }
  - { at: 8.2s, ring: [1, 2, 3, 4, 5], for: 100ms }
  - { at: 8.4s, majoritiesRing: all, for: 100ms }
  - { at: 8.6s, flap: [1, 3], down: 10ms, up: 20ms, for: 200ms }
  - { at: 8.8s, blockPort: 3, port: quorum, for: 100ms }
  - { at: 8.8s, cut: [1, 2], port: election, refuse: true }
  - { at: 9s, heal: all }
  - { at: 9s, delay: [1, 2], latency: normal }
  - { at: 9s, reset: [1, 2] }
  - { at: 9s, dropPackets: [1, 2], percent: 10, for: 1s }
  - { at: 9s, clock: 4, rate: 1.5, jump: -2s }
  - { at: 10s, pause: 4 }
  - { at: 10.1s, resume: all }
  - { at: 11s, behind: 2, clock: 4, rate: 1 }
  - { at: 20s, write: { path: /x, value: '1', through: leader } }
  - { at: 20s, write: { path: /y, value: '2', through: 1, client: 2, count: 20, window: 5 } }
  - { at: 20.5s, open: { through: a follower, client: 3 } }
  - { at: 21s, sync: { through: 1, client: 3, session: kept } }
  - { at: 21.5s, close: { through: 1, client: 3 } }
  - { at: 22s, write: { path: /z, value: '3' } }
  - { at: 22s, hold: [leader, 1], message: { type: commit }, as: late, for: 1s }
  - { at: 22.5s, letGo: late }
  - { at: 22.6s, create: { path: /jobs, container: true, by: alice, through: 1, timeout: 6s } }
  - { at: 22.6s, create: { path: /jobs/a-, data: one, ephemeral: true, sequential: true, by: alice } }
  - { at: 22.6s, create: { path: /note, ttl: 10s, acl: 'world:anyone:rw', by: alice } }
  - { at: 22.7s, get: { path: /note, watch: true, sync: true, by: bob } }
  - { at: 22.7s, exists: { path: /later, watch: true, by: bob } }
  - at: 22.7s
    multi:
      by: alice
      parts: [{ check: { path: /note, version: 0 } }, { create: { path: /later } }, { delete: { path: /later } }]
  - { at: 22.7s, watch: { path: /jobs, below: true, by: bob } }
  - { at: 22.8s, set: { path: /note, data: two, version: 0, by: alice } }
  - { at: 22.8s, children: { path: /jobs, by: bob, through: 2 } }
  - { at: 22.8s, delete: { path: /note, version: 1, by: alice } }
  - { at: 22.8s, disconnect: alice }
  - { at: 22.8s, isolate: alice, for: 10ms }
  - { at: 22.8s, moveClient: alice, to: 2 }
  - { at: 22.8s, loseRequest: alice }
  - { at: 22.8s, commitLate: alice }
  - { at: 22.8s, on: 2nd create under /app, loseReply: alice }
  - { at: 22.9s, closeSession: { by: bob } }
  - { at: 22.9s, pauseClient: { by: alice }, for: 100ms }
  - { at: 23s, killClient: { by: alice } }
  - { at: 23s, expire: all }
  - { at: 23s, slowDisk: 2, latency: 50ms, operations: [sync], for: 1s }
  - { at: 24s, kill: 6 }
  - { at: 24.1s, flipByte: 6, of: { record: 0 } }
  - { at: 24.1s, failDisk: 6, operations: [append], failures: 1 }
  - { at: 24.2s, repairDisk: 6 }
  - { at: 24.2s, fillDisk: 6 }
  - { at: 24.3s, freeDisk: 6 }
  - { at: 24.4s, loseDisk: 6 }
  - { at: 24.5s, reconfig: { add: [7], observers: [7] } }
  - { at: 24.5s, newAddress: 6 }
  - { at: 24.5s, lag: 1, upTo: 200ms, for: 1s }
  - { at: 24.6s, loseName: 5 }
  - { at: 24.7s, restoreName: 5 }
  - { at: 24.8s, start: 6, myid: 2 }
  - { at: 25s, restart: 6, release: 3.5.9, startup: 100ms }
  - { at: 26s, powerOff: a follower, unsynced: torn }
  - { at: 27s, forget: [1, 2] }
  - { at: 27s, slow: 1, latency: 20ms, for: 500ms }
  - { at: 28s, settle: all }
  - { at: 29s, expect: { leader: any, text: There is a leader } }
decisions: ['1→3 PROPOSAL #2: 40ms', 'disk 2 sync #5: 30ms']
expect:
  - { established: any }
  - { value: { at: 1, path: /x, is: '1' } }
  - { answered: [/x, /y19] }
  - { node: { path: /note, at: running, exists: false } }
  - { session: { alice: expired, bob: closed } }
bugs: fixed
breaks: []
until: 40s
