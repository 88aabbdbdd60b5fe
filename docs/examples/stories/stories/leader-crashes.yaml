zablab: 3
title: The leader crashes, and clients wait for less than a second
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, write: { through: leader, path: /config, value: "on" } }
  - { at: 10s, kill: leader }
until: 20s
expect:
  - { outage: { atMost: 1s } }
  - { value: { at: 1, path: /config, is: "on" } }
