# Server 1 logs a transaction after it has lost its leader, and does not report it to the next one.
zablab: 3
ensemble: { servers: 3, counterMax: 2, variants: [ ZOOKEEPER-4712 ],
  clients: 4,
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 20s, write: { path: /step2, value: "1", through: 3, count: 2, window: 2, session: kept } }
  - { at: 20221.641ms, partition: [ [ 2 ], [ 1, 3 ] ] }
  - { at: 40219.539ms, settle: [ 1, 2, 3 ] }
  - { at: 40437.054ms, partition: [ [ 1, 2 ], [ 3 ] ] }
  - { at: 40437.054ms, write: { path: /added3, value: 1, through: 1, client: 3, session: kept } }
  - { at: 40453.105ms, powerOff: [ 1, 2, 3 ], unsynced: lost }
  - { at: 40453.106ms, settle: [ 2, 3 ] }
  - { at: 40667.318ms, kill: 1 }
  - { at: 40671.464ms, write: { path: /added7, value: 1, through: 2, client: 2, session: kept } }
  - { at: 40674.466ms, pause: 2 }
  - { at: 40674.467ms, settle: [ 1, 3 ] }
  - { at: 50987.775ms, settle: [ 1, 2, 3 ] }
  - { at: 50995.781ms, write: { path: /last, value: 11, through: 3, client: 4 } }
decisions: [ "queue 3 prep #2: 200us", "queue 3 prep #3: 300us",
  "queue 3 toLearner→2 #25: 200us", "3→1 PROPOSAL #2: 1.2ms" ]
until: 53.203s
