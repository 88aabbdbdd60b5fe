zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ ack-outlives-log ], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, open: { through: 3 } }
  - { at: 1.5s, write: { path: /before, value: "0", through: 3, session: kept } }
  - { at: 2s, cut: [ 2, 3 ] }
  - { at: 2s, slowDisk: 3, latency: 400ms, operations: [ sync ] }
  - { at: 2.1s, write: { path: /x, value: "1", through: 3, session: kept } }
  - { after: ackSent by 1 with zxid 1.3, wait: 1ms, kill: 1 }
  - { after: ackSent by 1 with zxid 1.3, wait: 2ms, start: 1 }
  - { after: truncated by 1, wait: 2ms, kill: 1 }
  - { after: 2nd clientAnswered by 1, wait: 1ms, powerOff: 3, unsynced: lost }
  - { after: 2nd clientAnswered by 1, wait: 100ms, heal: all }
  - { after: 2nd clientAnswered by 1, wait: 100ms, start: 1 }
until: 10s
