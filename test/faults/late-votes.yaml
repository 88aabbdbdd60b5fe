zablab: 3
ensemble: { servers: 7, tickTime: 200, initLimit: 9, syncLimit: 3, cnxTimeout: 200, maxNotificationInterval: 400, startup: 300ms, variants: [] }
network: { latency: 1ms, partitions: drop }
disk: { sync: 1ms }
handOver: 1us..500us
steps:
  - { at: 0s, start: all }
  - { at: 700ms, write: { through: 7, path: /x, value: "1" } }
  - { at: 1s, partition: [ [ 2, 4, 7, 6 ], [ 1 ], [ 3 ], [ 5 ] ] }
  - { at: 3s, partition: [ [ 4, 7, 6, 5 ], [ 1 ], [ 2 ], [ 3 ] ] }
  - { at: 5s, partition: [ [ 7, 6, 5, 1 ], [ 2 ], [ 3 ], [ 4 ] ] }
  - { at: 7s, partition: [ [ 6, 5, 1, 3 ], [ 2, 4, 7 ] ] }
  - { at: 9s, partition: [ [ 5, 1, 3, 2 ], [ 4 ], [ 6 ], [ 7 ] ] }
  - { at: 10s, settle: [ 1, 2, 3, 4, 5, 6 ] }
  - { every: 300ms, from: 10.401s, times: 20, write: { through: leader, path: /x, value: "1" } }
until: 17s
bugs: fixed
