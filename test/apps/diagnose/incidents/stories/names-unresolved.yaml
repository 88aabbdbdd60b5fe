zablab: 3
name: names-unresolved
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
  quorumListenOnAllIPs: true
steps:
  - { at: 0s, loseName: all }
  # Java keeps a failed lookup for 10 s, so it matters that the first came seconds before the first election.
  - { at: 2s, start: 2, startup: 4754ms, listening: 0s }
  - { at: 2s, start: 1, startup: 4874ms, listening: 0s }
  - { at: 2s, start: 3, startup: 5537ms, listening: 0s }
  - { at: 20.063s, restoreName: all }
  - { every: 300ms, from: 34.773s, times: 5, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 34.873s, times: 5, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 34.973s, times: 4, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 36.426s
