zablab: 3
ensemble: { servers: 1, spare: [ 2, 3, 4 ], reconfigEnabled: true,
  standaloneEnabled: false, tickTime: 200, initLimit: 3, syncLimit: 2,
  cnxTimeout: 200, maxNotificationInterval: 400, release: 3.9.5,
  variants: [ decide-without-quorum ], clients: 4 }
network: { latency: 500us..2ms }
disk: { sync: 1ms..5ms }
seed: "484719666"
bugs: fixed
steps:
  - { at: 0s, start: [ 1, 2, 3, 4 ] }
until: 205ms
