zablab: 3
name: session-expiry
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
steps:
  - { at: 10.847s, start: 1 }
  - { at: 12.086s, start: 2 }
  - { at: 25.907s, start: 3 }
  - { at: 31.842s, create: { path: /lock, ephemeral: true, by: app, through: 1, timeout: 6s } }
  - { at: 32.831s, exists: { path: /lock, by: app } }
  - { at: 32.841s, pauseClient: { by: app }, for: 1m }
  - { every: 300ms, from: 15.574s, times: 92, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 15.374s, times: 93, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 29.874s, times: 45, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 43.469s
