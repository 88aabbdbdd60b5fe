zablab: 3
ensemble: { servers: 3, release: 3.5.7 }
bugs: fixed
steps:
  - { at: 0s, start: [2, 3] }
  - at: 5s
    start: 1
    zooCfg: |
      tickTime=2000
      initLimit=10
      syncLimit=5
      dataDir=/data
      clientPort=2181
      server.1=0.0.0.0:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888
expect:
  - { state: { 1: FOLLOWING } }
until: 90s
