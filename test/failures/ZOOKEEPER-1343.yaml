zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, syncLimit: 3,
  variants: [ ZOOKEEPER-1343 ],
  clientExpiry: false }
network: { latency: 10ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 600ms, partition: [ [ 3 ], [ 1, 2 ] ] }
  - { at: 1.4s, partition: [ [ 2 ], [ 1, 3 ] ] }
until: 4s
