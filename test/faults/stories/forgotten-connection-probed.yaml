zablab: 3
title: A connection that a firewall has forgotten, with tcpKeepAlive
asks: 1 and 2 probe their idle connection. A firewall forgets it, and an hour later the leader dies. How long does the election take?
source: Linux probes after 7200 s, then nine times every 75 s (tcp_keepalive_time, tcp_keepalive_intvl, tcp_keepalive_probes)
ensemble: { servers: 3, tcpKeepAlive: true, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 4400s, forget: [1, 2] }
  - { at: 8000s, kill: 3 }
expect:
  - { established: 2 }
until: 8002s
