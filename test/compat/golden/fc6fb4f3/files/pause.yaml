zablab: 1
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, pauseClient: { by: 1 }, for: 50s }
  - { at: 1s, partition: [[1], [2, 3]], for: 15s }
