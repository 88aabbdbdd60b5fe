zablab: 3
bugs: fixed
ensemble: { servers: [ 2, 4, 5 ], spare: [ 6 ],
  variants: [ activated-before-commit ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: [ 2, 4, 5, 6 ] }
  - { at: 0s, pause: 2, for: 1012ms }
  - { at: 1s, reconfig: { add: [ 6 ], through: 5, by: 3 } }
  - { at: 1s, powerOff: 6 }
until: 1.5s
