zablab: 3
ensemble: { zooCfgFile: zoo.cfg, release: 3.8.4 }
sites: { east: [1], west: [2], north: [3] }
forEach: [site, leader]
steps:
  - { at: 0s, start: all }
  - { at: 2s, powerOff: the site, for: 5s }
expect: [{ outage: { atMost: 15s } }]
