import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'list.elections': () => '领导者如何选出',
  'list.recovery': () => '崩溃之后谁来领导',
  'list.writes': () => '哪些写入得以保留',
  'list.catchingUp': () => '服务器如何追上进度',
  'list.sessions': () => '会话、监视与锁',
  'list.quorums': () => '法定人数有什么用',
  'list.trouble': () => '暂停、链路故障与磁盘丢失',
  'list.operation': () => '重启、升级与成员变更',
  'list.corners': () => '边角情形',
  'list.openBugs': () => 'ZooKeeper 至今仍有的缺陷',
  'list.fixedBugs': () => '旧版本的缺陷',
  'list.inventedBugs': () => '去掉一条规则会怎样',
  'list.counted': (p) => `${p.heading}（${p.stories} 个故事）`,
  'list.next': () => '运行其中之一：“zablab run 名称”。',
  'list.more': () => '搜索：“zablab list 词”。查看标题：“zablab list 分组” 或 --all。',
  'list.files': () => '要修改某个故事，请从这个目录复制它的文件：',
  'list.stories': () => '故事',
  'list.weak': () => '没有很合适的故事。以下故事只含部分词语',
  'list.nearest': (p) => `最接近你的描述：${p.names.join('、')}。`,
  'list.guess': () => '故事只展示一种可能的原因。要确定你的原因，请把日志传给 “zablab diagnose”。',
  'list.causes': () => `没有领导者，或服务器无法加入：常见原因及对应的故事
列表中至少一半的投票者未运行，或在等第一个 Pod 就绪：同时启动过半数的服务器 (two-of-five)
“Exception while listening”：自己的主机名当时无法解析，或是 NAT 地址。设置 quorumListenOnAllIPs=true 后重启 (own-name-unresolved)
服务器在运行，3888 端口却拒绝或关闭连接：它可能监听回环地址，或位于 sidecar、虚拟 IP 之后。可尝试同一设置 (own-name-loopback)
“connect timed out” 或 “No route to host”：在防火墙和网络策略中放通所有服务器之间的 2888 和 3888 (blocked-port)
“UnknownHostException”：检查 DNS；headless Service 需要 publishNotReadyAddresses。SSL 和 SASL 不在模拟范围内
两份日志的 [myid:N] 相同：给每台服务器不同的编号，即它那行 server.N 中的 N (same-myid)
“not in the peer list”：改正 myid 或列表；列表可能来自旧卷上的动态配置文件 (scale-down-and-up)
两个领导者、“Mode: standalone”，或新服务器被忽略：各处的 server.N 不一致或缺失。统一后重启 (different-server-lists)
启动脚本中的 reconfig 失败或卡住：它需要法定人数，请跳过它，先启动原有成员。若它们已无法恢复，让其余服务器只列出自己这几台后重启，这可能丢失写入 (quorum-lost-for-good)
选举成功后反复出现 “Exception when following the leader”：数据量大时请调大 initLimit (slow-snapshot)
其他服务器正常，重启的那台一直 LOOKING：逐台重启其他服务器，或升级。检查 0.0.0.0 (zookeeper-2164) 或 IP 变化 (zookeeper-1506)
“epoch is less than”：重启领导者，直到它的纪元足够高 (higher-epoch)
长期平稳后只有 “Notification time out”：重启一台等待的服务器 (forgotten-connection)
要区分这些原因，请把全部日志或配置传给 “zablab diagnose”`,
  'list.outside': (p) =>
    `“${p.word}” 不在模拟范围内：TLS、SASL、Netty、代理、Operator、observer master 和 multiAddress 都没有建模。如果原因在此，没有故事能重现它`,
  'list.reconfig': () =>
    '领导者拒绝 reconfig 的原因：NewConfigNoQuorum 表示已连接并同步的新投票者不足法定人数（请先启动它们），ReconfigInProgress 表示上一次变更尚未提交，ReconfigDisabled 表示未设置 reconfigEnabled=true',
  'list.verbs': () => '--do 的动词',
  'list.leftOut': (p) => `${p.release} 存在、但模拟中没有的已知缺陷`,
  'list.withoutStory': () => '没有故事的缺陷',
  'list.others': (p) => `另有 ${p.stories} 个，加 --all 查看`,
  'list.try': () => '可以试试',
  'wrong.notModelled': (p) => `${p.id} 没有建模，至少没有以这个编号建模`,
  'wrong.leftOut': (p) => `${p.id} 没有建模，模拟的各版本都没有它（${p.history}）。${p.sentence}`,
  'wrong.noStory': (p) => `${p.id} 已建模，但没有故事${p.fix === null ? '' : `（${p.fix}）`}。${p.sentence}`,
  'wrong.groupAndAll': () => '分组与 --all 只能给出一个',
};

export const noServiceInChinese = /(?:没有|无法|不能|选不出) ?(?:领导者?|leader|加入|选举|选主|启动)/i;
