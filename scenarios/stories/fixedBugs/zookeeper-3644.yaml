zablab: 3
title:
  en: The znodes are gone after an upgrade to 3.5.6
  zh-CN: 升级到 3.5.6 之后 znode 全部消失
asks:
  en: >-
    A server of 3.4 has a log but no snapshot yet. It is upgraded to 3.5.6, with snapshot.trust.empty=true. Does it keep
    its data?
  zh-CN: 一台 3.4 的服务器只有日志，还没有快照。它升级到 3.5.6，并设置了 snapshot.trust.empty=true。数据还在吗？
answer:
  en: >-
    No. In 3.5.6 that setting skips the check, and also the replay of the log. Upgrade a copy of the old directory with
    3.5.7 or later.
  zh-CN: 不在了。在 3.5.6 中，这个设置跳过了检查，也跳过了日志的重放。请用 3.5.7 或更新的版本升级旧目录的副本。
source: ZOOKEEPER-3644, FileTxnSnapLog.restore
ensemble: { servers: 1, standalone: true, release: 3.5.6, snapshotTrustEmpty: true }
bugs: fixed
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
  - { at: 2s, loseDisk: 1, part: snapshots } # as 3.4 leaves it
breaks: [nothing answered is lost]
until: 3s
