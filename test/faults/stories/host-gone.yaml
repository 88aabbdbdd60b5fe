zablab: 3
title: A host that is gone, and a process that is gone
asks: The leader's host loses power. How long do its followers wait, compared with a leader whose process dies?
source: A dead process leaves a host that answers with a reset; a dead host answers nothing until syncLimit ticks have passed
ensemble: { servers: 5, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 10s, kill: 5 }
  - { at: 11s, expect: { established: 4, text: The followers of a dead process notice at once } }
  - { at: 30s, powerOff: 4 }
  - { at: 39s, expect: { state: { 3: FOLLOWING }, text: The followers of a dead host wait for 10 s } }
  - { at: 45s, expect: { established: 3 } }
expect: []
until: 50s
