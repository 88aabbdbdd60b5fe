zablab: 3
ensemble: { servers: 3, firstLeader: 2, electionPortBindRetry: 0, quorumListenOnAllIPs: false, fixes: [restart-forgets-pending] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, cut: [1, 2], for: 2s }
  - { at: 2s, cut: [1, 2], for: 2s }
  - { at: 5s, ownAddress: 3, is: foreign, for: 5s }
  - { at: 6s, restart: 3 }
  - { at: 7s, create: { path: /a } }
until: 45s
