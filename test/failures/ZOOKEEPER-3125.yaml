zablab: 3
bugs: fixed
ensemble: { servers: [ 3, 4 ], observers: [ 4 ], snapCount: 2,
  variants: [ ZOOKEEPER-3125 ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 3 }
  - { at: 0s, restart: 4 }
  - { at: 1s, create: { path: /b, by: 1, data: "0" } }
  - { at: 1s, create: { through: 3, path: /c } }
  - { at: 1s, delete: { through: 3, path: /c } }
  - { at: 2s, create: { path: /b, by: 1, data: "0" }, optional: true }
  - { at: 2s, restart: 4 }
until: 2.5s
