zablab: 3
name: zookeeper-2355
ensemble: { servers: [ 1, 3 ], tickTime: 200, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, write: { through: 3, path: /x, value: "1" } }
  - { after: 2nd epochEstablished, reset: [ 3, 1 ] }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 1s, reset: [ 3, 1 ] }
decisions:
  - "queue 3 toLearner→1 #19: 2ms"
until: 5.5s
breaks:
  - history is synced before the ACK of NEWLEADER
