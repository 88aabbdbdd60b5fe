# Server 3 needs 1.6 ms between two records for its log. Its writer takes the first alone, and dies before the second.
zablab: 3
name: fuzz
ensemble: { servers: 4, observers: [ 4 ], tickTime: 200, initLimit: 5, syncLimit: 3, cnxTimeout: 200, maxNotificationInterval: 400, snapshotSizeFactor: -1, release: 3.8.0, variants: [], clients: 2 }
network: { latency: 500us..2ms }
disk: { append: 20us, write: 100us, save: 1ms, sync: { bimodal: { fast: 200us..1ms, slow: 20ms..90ms, slowPercent: 5 } } }
handOver: 1us..5ms
seed: 1278608000/20
bugs: as-released
steps:
  - { at: 0s, start: all }
  - { at: 450ms, write: { path: /a, value: 596, through: 3, client: 1, count: 1, window: 4, session: own } }
  - { at: 570ms, partition: [ [ 1, 2 ], [ 3 ], [ 4 ] ] }
  - { at: 571ms, write: { path: /a, value: 783, through: 3, client: 1, count: 1, window: 3, session: own } }
  - { at: 572ms, restart: [ 1, 2 ] }
  - { at: 1.092s, restart: 2 }
  - { at: 1.552s, partition: [ [ 3, 1, 2 ], [ 4 ] ] }
  - { at: 1.552s, restart: 3 }
  - { after: 2nd ackEpochSent by 3, wait: 0us, reset: [ 3, 2 ] }
  - { then: 0s, write: { path: /a, value: 281, through: leader, client: 1, count: 1, window: 2, session: own } }
  - { at: 1.952s, write: { path: /a, value: 476, through: 2, client: 1, count: 1, window: 4, session: kept } }
  - { at: 2.052s, restart: 3 }
  - { at: 2.152s, kill: 2 }
  - { at: 2.157s, heal: all }
  - { at: 2.307s, heal: all }
  - { at: 2.307s, start: 2 }
  - { at: 2.507s, settle: [ 1, 2, 4 ] }
  - { every: 300ms, from: 2.508s, times: 6, write: { path: /fresh, value: 1, through: leader, client: 2 } }
  - { after: clientAnswered by 2, read: { path: /a, through: 2, client: 1 } }
until: 4300ms
