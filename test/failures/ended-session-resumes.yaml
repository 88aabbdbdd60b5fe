zablab: 3
bugs: fixed
ensemble: { servers: 1, variants: [ ended-session-resumes ], clientExpiry: false }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, multi: { by: 5, timeout: 1.2s, parts: [ { set: { path: /a, data: "9", version: 1 } } ] } }
  - { at: 2s, pauseClient: { by: 5 }, for: 5s }
until: 9s
