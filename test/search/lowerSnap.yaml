zablab: 3
ensemble: { servers: 3, tickTime: 200, syncLimit: 3, clientExpiry: false }
network: { latency: 100us, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 200ms, powerOff: 3, for: 1ms }
  - { at: 500ms, partition: [ [ 1, 2 ], [ 3 ] ], for: 1s }
  - { at: 500ms, write: { through: 3, path: /x, value: "1" } }
  - { at: 1.5s, slowDisk: 3, latency: 150ms, for: 900ms }
  - { at: 2.1s, restart: 2 }
  - { at: 3s, settle: [ 1, 3 ] }
  - { at: 4s, write: { through: 3, path: /x, value: "1" } }
decisions: [ "queue 1 sender #19: 20us" ]
until: 4.5s
