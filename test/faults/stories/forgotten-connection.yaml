zablab: 3
title: A connection that a firewall has forgotten
asks: 1 and 2 have not talked for an hour. Now the leader dies. How long does the election take?
source: Linux gives up unacknowledged data after 15 retransmissions, about 925 s (tcp_retries2)
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 3600s, forget: [1, 2] }
  - { at: 3602s, kill: 3 }
  - { at: 4500s, expect: { established: none } }
expect:
  - { established: 2 }
until: 4700s
