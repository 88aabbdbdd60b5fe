zablab: 3
title: Server 4 was set up with other ports
asks: The others expect it at 3888, and it expects them at 3889. Does it join?
source: QuorumCnxManager.Listener
ensemble:
  myid: ['1','2','3','4','5']
  zooCfg:
    - &a |
      tickTime=2000
      initLimit=10
      syncLimit=5
      dataDir=/data
      clientPort=2181
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888
      server.4=zk4:2888:3888
      server.5=zk5:2888:3888
    - *a
    - *a
    - |
      tickTime=2000
      initLimit=10
      syncLimit=5
      dataDir=/data
      clientPort=2181
      server.1=zk1:2889:3889
      server.2=zk2:2889:3889
      server.3=zk3:2889:3889
      server.4=zk4:2889:3889
      server.5=zk5:2889:3889
    - *a
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
expect:
  - { leader: 5 }
  - { state: { 4: LOOKING } }
until: 30s
