zablab: 3
name: quorum-port-never-open
ensemble:
  release: 3.8.0
  servers: [1, 2, 3]
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
# The leader and its follower give up at nearly the same moment. On the recording machine votes took tens of
# milliseconds. If they take one, the follower joins the old leader once more, and then 1 and 2 elect 2.
network: { latency: 10ms..40ms }
steps:
  - { at: 0s, blockPort: 3, port: quorum }
  - { at: 6.575s, start: 3 }
  - { at: 6.617s, start: 2 }
  - { at: 11.238s, start: 1 }
  - { at: 55.384s, heal: all }
  - { every: 300ms, from: 56.137s, times: 9, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 57.137s, times: 5, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
  - { every: 300ms, from: 56.337s, times: 8, write: { path: /w, value: x, through: 3, client: 3, session: kept } }
until: 70s
