zablab: 3
bugs: fixed
ensemble: { servers: [ 1, { id: 2, zxid: "1.3" }, { id: 3, zxid: "1.3" }, { id: 4, zxid: "1.3" }, { id: 5, zxid: "1.4" } ],
  tickTime: 200, variants: [ trunc-after-snap ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 4, 5 ] }
  - { after: ackEpochSent by 4, slowDisk: 4, latency: 1s, optional: true }
  - { after: syncReceived by 4, powerOff: 4 }
  - { after: newLeaderAckSent by 1, kill: [ 1, 5 ] }
  - { at: 1s, slowDisk: 4, latency: 1ms }
  - { at: 1s, start: [ 2, 3, 4 ] }
  - { at: 2s, start: 1 }
  - { at: 3s, restart: 1 }
until: 4s
