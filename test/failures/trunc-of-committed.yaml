zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 500, variants: [ trunc-of-committed ], clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [ 3, 2 ] }
  - { at: 2s, write: { path: /x, value: "1", through: 3, session: kept } }
  - { after: committed by 3 with zxid 1.2, wait: 0ms, kill: 1 }
  - { after: committed by 3 with zxid 1.2, wait: 1ms, start: 1 }
  - { after: truncated by 1, wait: 0ms, slowDisk: 1, latency: 2s, optional: true }
  - { after: clientAnswered by 1 with zxid 1.2, wait: 1ms, powerOff: 3 }
  - { after: clientAnswered by 1 with zxid 1.2, wait: 1ms, powerOff: 1, unsynced: prefix }
  - { after: clientAnswered by 1 with zxid 1.2, wait: 100ms, slowDisk: 1, latency: normal }
  - { after: clientAnswered by 1 with zxid 1.2, wait: 200ms, start: 1 }
decisions: [ "queue 3 commit #4: 60ms", "unsynced 1 #1: 1" ]
until: 20s
