zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, snapCount: 2,
  variants: [ ZOOKEEPER-3642 ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, restart: 3 }
  - { at: 3s, partition: [ [ 1, 2 ], [ 3 ] ] }
  - { at: 4.5s, write: { through: 2, path: /x, value: "1" } }
  - { at: 5s, partition: [ [ 2, 3 ], [ 1 ] ] }
  - { at: 5s, restart: 2 }
  - { after: 6th syncReceived, cut: [ 2, 3 ] }
  - { at: 9s, write: { through: 2, path: /x, value: "1" } }
  - { at: 8s, heal: all }
until: 9.5s
