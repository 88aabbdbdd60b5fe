zablab: 2
ensemble: { servers: 3 }
steps: [{ at: 0s, strat: all }]
expect: [{ leader: 1 }]
until: 2s
