# The leader commits 1.1 with two of three voters. The model sends that COMMIT late, when a reconfig has already added a voter.
zablab: 3
name: fuzz
ensemble: { servers: 3, tickTime: 200, initLimit: 3, syncLimit: 3, cnxTimeout: 200, maxNotificationInterval: 400, release: 3.9.5, spare: [ 4, 5, 6 ], reconfigEnabled: true, standaloneEnabled: false, variants: [], clients: 3 }
network: { latency: 500us..2ms }
disk: { append: 20us, write: 100us, save: 1ms, sync: 1ms..5ms }
handOver: 1us..5ms
seed: alder/0
bugs: fixed
steps:
  - { at: 0s, start: [ 1, 2, 3, 4, 5, 6 ] }
  - { after: learnerReady, wait: 20ms, cut: [ leader, the last to sync ], ways: both }
  - { then: 205ms, heal: all }
  - { after: learnerReady, wait: 0s, reconfig: { add: [ 1, 5 ], through: leader, by: 1 } }
  - { then: 1ms, write: { path: /a, value: 671, through: leader, client: 2, count: 1, window: 1, session: kept } }
  - { then: 6ms, reconfig: { add: [ 4, 5, 6 ], through: leader, by: 1 } }
until: 700ms
