# What a Kubernetes operator does when a StatefulSet shrinks and grows again, and keeps its volumes.
zablab: 3
title:
  en: Kubernetes scales down and up again
  zh-CN: Kubernetes 缩容后再扩容
asks:
  en: Pod 4 removes itself and stops. Later it is added again and starts on its old volume. Does it join?
  zh-CN: Pod 4 把自己移出集群后停止。后来它被重新加入，并在原来的卷上启动。它能加入吗？
answer:
  en: >-
    No. Its volume has the configuration that removed it, so it exits at each start. The ensemble now has four voters
    with one down, and the next failure stops it.
  zh-CN: 不能。它的卷上存着把它移除的那份配置，所以每次启动都会退出。集群现在有四个投票者，其中一个宕机，再有一次故障就会停止服务。
source: QuorumPeer.start, QuorumPeerConfig.parse
ensemble: { servers: 4, tickTime: 500 }
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 1s, start: 4 }
  - { at: 2s, reconfig: { remove: [4], through: 3 } }
  - { at: 3s, kill: 4 }
  - { at: 4s, reconfig: { add: [4], through: 3 } }
  - { at: 5s, start: 4 }
  - { at: 6s, start: 4 }
  - { at: 7s, kill: 1 }
expect:
  - { state: { 2: LOOKING, 3: LOOKING } }
until: 12s
