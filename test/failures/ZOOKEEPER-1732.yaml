zablab: 3
ensemble: { servers: 3, tickTime: 200, initLimit: 5,
  maxNotificationInterval: 400, release: 3.4.5, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: stateChanged by 3 with to LEADING, cut: [ 1, 3 ] }
  - { after: stateChanged by 3 with to LEADING, kill: 2 }
  - { after: steppedDown by 3, start: 2 }
  - { after: leaderEstablished by 3, heal: all }
  - { at: 6s, restart: 2 }
  - { at: 7s, write: { through: 3, path: /x, value: "1" } }
until: 60s
