zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, syncLimit: 3,
  maxNotificationInterval: 400, spare: [ 5, 6 ],
  variants: [ stale-vote-for-joiner ],
  clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 5 ] }
  - { at: 1s, reconfig: { members: [ 2, 3, 5 ], through: 2, by: 3 } }
  - { at: 2s, reconfig: { members: [ 1, 2, 3 ], through: 2, by: 1 } }
  - { at: 2s, cut: [ 1, 2 ] }
  - { at: 3s, settle: [ 1, 2, 3 ] }
until: 32s
