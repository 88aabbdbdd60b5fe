zablab: 3
ensemble: { servers: 2, tickTime: 200, initLimit: 5,
  maxNotificationInterval: 400, release: 3.4.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: stateChanged by 2 with to LEADING, cut: [ 1, 2 ] }
  - { at: 500ms, clock: 2, jump: -60m }
  - { at: 12s, heal: all }
until: 60s
