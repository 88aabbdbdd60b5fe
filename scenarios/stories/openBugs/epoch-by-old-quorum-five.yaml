zablab: 3
title:
  en: Five servers give one epoch to two leaders
  zh-CN: 五台服务器把同一个纪元给了两个领导者
asks:
  en: >-
    Leader 3 is paused just as the members change from 1, 2 and 3 to 3, 4 and 5. Do the next leaders have different
    epochs?
  zh-CN: 成员刚要从 1、2、3 改为 3、4、5 时，领导者 3 被暂停。接下来的领导者纪元不同吗？
answer:
  en: >-
    No: two of them use epoch 2. The first asked only a quorum of the old members.
  zh-CN: 相同：有两个领导者使用纪元 2。第一个只询问了旧成员的一个法定人数。
source: Leader.getEpochToPropose
bugs: fixed
ensemble: { servers: 3, spare: [4, 5], tickTime: 200, syncLimit: 3, variants: [epoch-by-old-quorum] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [1, 2, 3, 4, 5] }
  - { at: 500ms, reconfig: { members: [3, 4, 5], through: 3, by: 1 } }
  - { after: 2nd configurationWritten by 3, pause: 3, for: 650ms }
breaks: [leadership uniqueness]
until: 3s
