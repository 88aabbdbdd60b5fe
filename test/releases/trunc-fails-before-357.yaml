zablab: 3
title: A disk fails while a log is cut, before 3.5.7
asks: 1 has to cut its log, and its disk refuses. Does the process end?
source: FileTxnSnapLog.truncateLog of 3.5.6 (ZOOKEEPER-3701)
ensemble:
  servers: [{ id: 1, log: '1.1-1.5' }, { id: 2, log: '1.1-1.3' }, { id: 3, log: '1.1-1.3' }]
  release: 3.5.6
  clientExpiry: false
network: { partitions: stall }
steps:
  - { at: 0s, start: [2, 3] }
  - { at: 2s, failDisk: 1, operations: [truncate], failures: 1 }
  - { at: 3s, start: 1 }
expect:
  - { state: { 1: FOLLOWING } }
  - { zxid: { 1: '1.3' } }
until: 20s
