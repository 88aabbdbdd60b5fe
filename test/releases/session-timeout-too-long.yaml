zablab: 3
title: The client asks for a session timeout of two minutes
asks: 'With the default limits it gets 20 ticks. It stops for a minute: is its lock still there?'
source: ZooKeeperServer.processConnectRequest
ensemble:
  zooCfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    clientPort=2181
    server.1=zk1:2888:3888
    server.2=zk2:2888:3888
    server.3=zk3:2888:3888
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 5s, create: { path: /lock, ephemeral: true, by: app, timeout: 2m } }
  - { at: 10s, pauseClient: { by: app }, for: 60s }
  - { at: 62s, expect: { node: { path: /lock, exists: false } } }
until: 65s
