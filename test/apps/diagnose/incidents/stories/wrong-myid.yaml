zablab: 3
name: wrong-myid
ensemble:
  release: 3.8.0
  zooCfg: |
    tickTime=2000
    initLimit=5
    syncLimit=2
    dataDir=/var/lib/zookeeper
    clientPort=2181
    server.1=zk1:2888:3888
    server.2=zk2:2888:3888
    server.3=zk3:2888:3888
  myid: ['1', '2', '2']
steps:
  - { at: 5.931s, start: 1 }
  - { at: 6.395s, start: 2 }
  - { at: 18.199s, start: 3 }
  - { every: 300ms, from: 8.328s, times: 65, write: { path: /w, value: x, through: 1, client: 1, session: kept } }
  - { every: 300ms, from: 8.128s, times: 66, write: { path: /w, value: x, through: 2, client: 2, session: kept } }
until: 28.079s
