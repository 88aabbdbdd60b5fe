zablab: 3
title:
  en: The epoch files are missing or damaged
  zh-CN: 纪元文件丢失或损坏
asks:
  en: The files currentEpoch and acceptedEpoch of 1 are deleted, and one of 2 is unreadable. Do they start?
  zh-CN: 1 的 currentEpoch 和 acceptedEpoch 文件被删除，2 的其中一个无法读取。它们能启动吗？
answer:
  en: >-
    A missing file is written again, with the epoch of the last zxid. A server refuses to start if a file has no
    number, or if currentEpoch is older than its last zxid. While the others have a leader, empty its data directory
    and keep myid.
  zh-CN: 缺失的文件会按最后一个 zxid 的纪元重新写出。如果文件里没有数字，或者 currentEpoch 比最后的 zxid 更旧，服务器就拒绝启动。请在其他服务器有领导者时清空它的数据目录，并保留 myid。
source: QuorumPeer.loadDataBase
bugs: fixed
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1', through: 3 } }
  - { at: 2s, loseDisk: 1, part: epochs }
  - { at: 3s, expect: { mode: { 1: follower } } }
  - { at: 4s, kill: 2 }
  - { at: 4s, flipByte: 2, of: { cell: currentEpoch } }
  - { at: 4s, start: 2 }
expect:
  - { state: { 2: down } }
until: 6s
