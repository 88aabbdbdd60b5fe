zablab: 3
title:
  en: A transaction survives a TRUNC and is applied twice
  zh-CN: 事务躲过 TRUNC，被应用了两次
asks:
  en: 2 must truncate to 1.0, keeps 1.1, and is then sent 1.1 again. How often does it have it?
  zh-CN: 服务器 2 应截断到 1.0，却保留了 1.1，随后又收到了 1.1。它有几份 1.1？
answer:
  en: It applies 1.1 twice. Its log has it once, because the new file replaces the old one of the same name.
  zh-CN: 它把 1.1 应用了两次。日志里只有一份，因为新文件覆盖了同名的旧文件。
source: FileTxnLog.truncate, FileTxnLog.append
bugs: fixed
ensemble: { servers: 3, variants: [trunc-keeps-next] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: '1' } }
  - { at: 1s, slowDisk: [1, 3], latency: 200ms }
  - { at: 1.1s, restart: 2 }
breaks: [integrity, total order, applied is committed, contiguity]
until: 1.5s
