# A random run that ends earlier once some of its steps are removed.
zablab: 3
ensemble: { servers: 3, tickTime: 100, initLimit: 9, syncLimit: 2, cnxTimeout: 500, maxNotificationInterval: 400, release: 3.9.5, variants: [ deliver-at-proposal ], clients: 4, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { append: 10us..200us, write: 100us..5ms, save: 1ms..30ms, sync: { bimodal: { fast: 200us..1ms, slow: 20ms..90ms, slowPercent: 5 } } }
handOver: 1us..500us
seed: 1/47
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { every: 150ms, times: 133, write: { path: /steady, value: 1, through: a server, session: kept } }
  - { at: 16.095s, write: { path: /a, value: 946, through: leader, client: 1, count: 3, window: 2, session: kept } }
  - { at: 11.942s, write: { path: /a, value: 233, through: 2, client: 1, count: 6, window: 3, session: own } }
  - { at: 10.342s, write: { path: /a, value: 163, through: leader, client: 1, count: 2, window: 3, session: own } }
  - { at: 17.454s, write: { path: /a, value: 383, through: 1, client: 1, count: 4, window: 2, session: own } }
  - { at: 884ms, write: { path: /a, value: 172, through: 2, client: 1, count: 1, window: 3, session: own } }
  - { at: 2.082s, write: { path: /a, value: 276, through: 1, client: 1, count: 2, window: 3, session: own } }
  - { at: 2.944s, write: { path: /a, value: 638, through: 2, client: 1, count: 1, window: 2, session: kept } }
  - { at: 7.21s, write: { path: /a, value: 561, through: 1, client: 1, count: 2, window: 2, session: kept } }
  - { at: 11.316s, write: { path: /a, value: 316, through: 1, client: 1, count: 4, window: 1, session: own } }
  - { at: 11.325s, write: { path: /a, value: 274, through: 3, client: 1, count: 3, window: 4, session: kept } }
  - { at: 5.433s, write: { path: /a, value: 51, through: leader, client: 1, count: 5, window: 1, session: kept } }
  - { at: 11.719s, flap: [ 1, 2 ], down: 50ms, up: 200ms, for: 165ms }
  - { then: 45ms, write: { path: /a, value: 505, through: 1, client: 1, count: 1, window: 3, session: own } }
  - { at: 7.009s, kill: 3, for: 5ms }
  - { after: epochEstablished, wait: 0s, clock: 2, rate: 0.8 }
  - { then: 744ms, clock: 2, rate: 1 }
  - { after: stateChanged, wait: 3ms, flap: [ 3, 2 ], down: 250ms, up: 300ms, for: 3.342s }
  - { then: 917ms, write: { path: /a, value: 478, through: 2, client: 1, count: 1, window: 4, session: kept } }
  - { after: 16th applied, wait: 20ms, cut: [ leader, the last to sync ], ways: both }
  - { then: 17ms, heal: all }
  - { at: 5.834s, kill: 3, for: 249ms }
  - { after: 3rd leaderEstablished, wait: 0s, kill: 1, for: 655ms }
  - { after: databaseReplaced, wait: 0s, clock: 2, rate: 0.95 }
  - { then: 872ms, clock: 2, rate: 1 }
  - { at: 719ms, reset: [ 1, 3 ] }
  - { at: 11.761s, failDisk: 2, operations: [ append ], failures: 1 }
  - { then: 211ms, repairDisk: 2 }
  - { then: 415ms, start: 2 }
  - { at: 20s, settle: [ 1, 2, 3 ] }
  - { every: 817ms, from: 20.3s, times: 12, write: { path: /fresh, value: 1, through: leader, client: 2 } }
  - { every: 817ms, from: 20.6s, times: 12, write: { path: /fresh, value: 2, through: 1, client: 3 } }
  - { every: 817ms, from: 20.9s, times: 12, write: { path: /fresh, value: 3, through: 2, client: 4 } }
until: 59.4s
