zablab: 3
title: A server that calls itself 0.0.0.0
asks: 1 is restarted. Does it come back?
ensemble:
  release: 3.5.6
  zooCfg:
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=0.0.0.0:2888:3888
      server.2=zoo2:2888:3888
      server.3=zoo3:2888:3888
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=zoo1:2888:3888
      server.2=0.0.0.0:2888:3888
      server.3=zoo3:2888:3888
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=zoo1:2888:3888
      server.2=zoo2:2888:3888
      server.3=0.0.0.0:2888:3888
  myid: ['1', '2', '3']
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 10s, restart: 1 }
expect:
  - { state: { 1: LOOKING } }
until: 60s
