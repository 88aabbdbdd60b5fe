zablab: 3
bugs: fixed
ensemble: { servers: 5, tickTime: 200, syncLimit: 3, spare: [ 7 ],
  variants: [ epoch-by-old-quorum, pending-blocks-joining ] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [ 1, 2, 3, 4, 5, 7 ] }
  - { at: 500ms, reconfig: { members: [ 3, 5, 7 ], through: 5, by: 1 } }
  - { after: 2nd configurationWritten by 5, pause: [ 3, 5 ], for: 900ms }
until: 2s
