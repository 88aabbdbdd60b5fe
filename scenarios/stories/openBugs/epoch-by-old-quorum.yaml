zablab: 3
title:
  en: Old and new members choose the same epoch
  zh-CN: 新旧成员选定同一个纪元
asks:
  en: >-
    3 and 5 are paused just as the members change to 3, 5 and 7. The old and the new members each elect a leader. Do
    their epochs differ?
  zh-CN: 成员刚要改为 3、5 和 7 时，3 和 5 被暂停。新旧成员各选出一个领导者。两者的纪元不同吗？
answer:
  en: >-
    No: 4 and 7 both get epoch 2. 4 asked only a quorum of the old members, and none of them is among the new ones.
  zh-CN: 相同：4 和 7 都得到了纪元 2。4 只询问了旧成员的一个法定人数，其中没有一台属于新成员。
source: Leader.getEpochToPropose
ensemble:
  servers: 5
  tickTime: 200
  syncLimit: 3
  spare: [7]
  variants: [epoch-by-old-quorum, pending-blocks-joining]
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 3, 4, 5, 7] }
  - { at: 500ms, reconfig: { members: [3, 5, 7], through: 5, by: 1 } }
  - { after: 2nd configurationWritten by 5, pause: [3, 5], for: 900ms }
breaks: [leadership uniqueness]
until: 2s
