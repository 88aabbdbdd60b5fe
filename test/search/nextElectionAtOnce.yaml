zablab: 3
ensemble: { servers: 4, observers: [4], spare: [5], reconfigEnabled: true, standaloneEnabled: false, maxNotificationInterval: 400 }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: [2, 3, 5] }
  - { at: 900ms, write: { through: 3, path: /x, value: "1" } }
  - { at: 900ms, partition: [[2], [1, 3, 4, 5]], for: 400ms }
  - { at: 1s, reconfig: { add: [4], through: 3, by: 3 } }
  - { at: 1s, settle: [1, 2, 3, 4, 5] }
  - { at: 1.1s, cut: [3, 4] }
  - { at: 1.1s, reconfig: { members: [5], through: 3, by: 1 } }
  - { at: 1.25s, cut: [3, 5] }
  - { at: 1.3s, reconfig: { add: [3], remove: [5], through: 3, by: 1 } }
  - { at: 1.3s, heal: all }
decisions: ["disk 3 sync #17: 20ms", "disk 3 sync #18: 20ms", "disk 4 sync #16: 5ms"]
until: 1.5s
