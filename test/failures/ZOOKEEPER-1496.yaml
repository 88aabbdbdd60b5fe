zablab: 3
bugs: fixed
ensemble: { servers: [ 2 ], maxSessionTimeout: 400,
  variants: [ ZOOKEEPER-1496 ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 2 }
  - { at: 1s, slowDisk: 2, latency: 700ms }
  - { at: 1s, create: { path: /x, by: 4, through: 2, timeout: 6s, ephemeral: true } }
until: 5.5s
