zablab: 3
title: A new leader of 3.4.5 has no clients of its own for up to a tick
asks: A quorum follows 3. When can a client use 3 itself?
source: Leader.lead of 3.4.5, which looks for its quorum once a tick
ensemble: { servers: 3, release: 3.4.5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { after: leaderEstablished by 3, wait: 100ms, write: { path: /early, value: '1', through: 3 } }
  - { after: leaderEstablished by 3, wait: 100ms, write: { path: /other, value: '1', through: 2 } }
  - { after: leaderEstablished by 3, wait: 2s, write: { path: /late, value: '1', through: 3 } }
expect:
  - { unanswered: [/early] }
  - { answered: [/other, /late] }
until: 10s
