zablab: 3
ensemble: { servers: 3, release: 3.4.5 }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 5s, start: 3, release: 3.5.9 }
expect:
  - { state: { 3: FOLLOWING } }
until: 90s
