# Server 2 chooses epoch 1 again, although it has promised that epoch to server 3.
zablab: 3
ensemble: { servers: 3, variants: [ epoch-is-round ] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: 3 }
  - { at: 3s, restart: [ 1, 2 ] }
until: 6s
