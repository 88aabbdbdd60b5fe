zablab: 2
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps: [{ at: 0s, start: all }]
until: 5s
