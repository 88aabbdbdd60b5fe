zablab: 3
bugs: fixed
ensemble: { servers: [ 2, 3, 4 ], spare: [ 5, 6 ],
  variants: [ pending-blocks-joining ],
  clientExpiry: false,
  clientWaits: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, create: { path: /a, by: 1, data: "0" } }
  - { at: 1s, partition: [ [ 2, 3 ], [ 4, 5, 6 ] ], for: 10s }
  - { at: 1s, reconfig: { add: [ 5, 6 ], through: 4, by: 1 } }
until: 757s
