zablab: 3
bugs: fixed
ensemble: { servers: [ 2, 3 ], spare: [ 4, 5, 6 ], reconfigEnabled: true,
  variants: [ ZOOKEEPER-1783 ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 2, 3, 6 ] }
until: 2s
