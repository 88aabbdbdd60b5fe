zablab: 3
title: Each server has wrong quorum ports for the others
asks: Each listens for followers at 2888 and expects the others at 2889. Does a leader ever serve?
source: Learner.findLeader takes the address of the leader from the own list
ensemble:
  zooCfg:
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=zk1:2888:3888
      server.2=zk2:2889:3888
      server.3=zk3:2889:3888
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=zk1:2889:3888
      server.2=zk2:2888:3888
      server.3=zk3:2889:3888
    - |
      tickTime=2000
      initLimit=5
      syncLimit=2
      dataDir=/data
      clientPort=2181
      server.1=zk1:2889:3888
      server.2=zk2:2889:3888
      server.3=zk3:2888:3888
  myid: ['1', '2', '3']
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
expect:
  - { established: none }
until: 60s
