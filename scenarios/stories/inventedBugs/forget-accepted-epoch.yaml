zablab: 1
name: forget-accepted-epoch
ensemble: { servers: 3, variants: [ forget-accepted-epoch ] }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { after: epochAccepted by 1, wait: 1ms, restart: 1 }
until: 5s
breaks:
  - epochs never decrease
