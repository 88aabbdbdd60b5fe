zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [ 5, 6, 7 ], variants: [ ZOOKEEPER-1807 ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 3, 6 ] }
  - { at: 1s, reconfig: { members: [ 2, 6 ], through: 6, by: 4 } }
  - { after: configurationSeen, kill: 2 }
until: 2.5s
