# The recipes of zablab put an id into the name, so that a client finds its own znode again.
zablab: 3
title:
  en: The reply to a create is lost
  zh-CN: 创建请求的回复丢失
asks:
  en: >-
    alice joins the line for a lock, and her server crashes before it replies. She asks again. How many places in the
    line does she have?
  zh-CN: alice 排队等锁，她的服务器在回复之前崩溃。她再次请求。她在队列中占了几个位置？
answer:
  en: >-
    Two: the first create was done, and only its reply was lost. An id of her own in the name would have shown her
    that she already had a place.
  zh-CN: 两个：第一次创建已经完成，丢失的只是回复。名称中若带有她自己的标识，她就能发现自己已有位置。
source: 'ZooKeeper Recipes and Solutions: Recoverable Errors and the GUID'
bugs: fixed
ensemble: { servers: 3, clientExpiry: false }
network: { partitions: stall }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /lock, by: bob, through: 3 } }
  - { at: 3s, create: { path: /lock/place-, ephemeral: true, sequential: true, by: alice, through: 1 } }
  - { after: 4th committed by 3, kill: 1 }
  - { at: 5s, create: { path: /lock/place-, ephemeral: true, sequential: true, by: alice } }
expect:
  - { node: { path: /lock, children: [place-0000000000, place-0000000001] } }
until: 7s
