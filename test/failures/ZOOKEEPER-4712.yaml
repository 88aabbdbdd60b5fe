zablab: 3
bugs: fixed
ensemble: { servers: 3, counterMax: 2, variants: [ ZOOKEEPER-4712 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 20s, write: { path: /a, value: "1", through: 3, count: 2, window: 2 } }
decisions: [ "queue 3 prep #2: 200us", "queue 3 prep #3: 300us",
  "queue 3 toLearner→2 #25: 200us", "3→1 PROPOSAL #2: 1.2ms" ]
until: 21s
