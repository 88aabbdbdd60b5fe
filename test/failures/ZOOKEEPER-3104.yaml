zablab: 3
ensemble: { servers: 3, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [ 2, 3 ] }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, start: 1 }
  - { after: syncDecided by 3 with learner 1, write: { through: 3, path: /x, value: "2" } }
decisions: [ "queue 3 toLearner→1 #1: 20ms" ]
until: 4s
