zablab: 3
ensemble: { servers: 3 }
notSimulated: [dataLogDir]
steps:
  - { at: 0s, start: all }
  - { at: 2s, roll: all, order: highest first, gate: port, addFirst: true, waitForAdded: false, apart: 1s, for: 1s }
  - { then: 0s, waitFor: all, gate: srvr }
