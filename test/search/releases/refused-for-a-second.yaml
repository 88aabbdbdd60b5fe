zablab: 3
name: refused-for-a-second
ensemble: { servers: 2, tickTime: 100, maxNotificationInterval: 400, counterMax: 1, release: 3.5.9, clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
until: 22s
breaks:
  - a leader is established
