# After the restart the servers follow a leader of epoch 1, although they have promised epoch 6.
zablab: 3
ensemble:
  servers: [ { id: 1, logicalClock: 5 }, { id: 2, logicalClock: 5 }, { id: 3, logicalClock: 5 } ]
  variants: [ epoch-is-round ]
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: all }
  - { at: 2s, start: [ 1, 2 ] }
  - { at: 5s, write: { through: 2, path: /x, value: "1" } }
until: 6s
