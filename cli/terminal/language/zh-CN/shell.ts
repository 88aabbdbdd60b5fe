/** Texts of `zablab shell`: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { shellInEnglish } from '../shell.ts';
import type { CommandName } from '../../../../scenarios/story/intervention/zkCli/syntax.ts';

const shellCommandsInChinese: Readonly<Record<CommandName, string>> = {
  addWatch: '监视一个 znode 及其下的一切，直到 removewatches。-m PERSISTENT：只监视该 znode 和子节点的名称。',
  addauth: '为本会话添加身份，例如 addauth digest user:password。znode 可以只对它开放。',
  client: '换成另一个客户端，它有自己的会话；client 1 换回来。',
  close: '结束会话：其临时节点随之删除。',
  config: '输出集群的成员。-c：供客户端连接的地址。',
  connect: '结束会话并建立新会话；可以指定服务器。',
  create:
    '创建 znode。-s 在名称后加序号；-e 随会话删除；-c 在最后一个子节点之后删除；-t 在若干毫秒没有变化后删除。',
  delete: '删除没有子节点的 znode。-v：仅当数据为此版本。',
  deleteall: '删除 znode 及其下的一切。',
  delquota: '取消路径的配额，或其中一项限制。',
  exit: '结束命令行。',
  get: '输出 znode 的数据。-s：以及 stat；-w：并在下次变化时通知；-b、-x：以 base64、十六进制显示。',
  getAcl: '输出谁可以对 znode 做什么：c 创建子节点，d 删除子节点，r 读，w 写，a 设置此列表。',
  getAllChildrenNumber: '统计路径之下的所有 znode。',
  getEphemerals: '列出本会话的临时节点。',
  help: '列出命令，或解释其中一条：help create。',
  history: '输出最近的命令及其编号。',
  listquota: '输出路径的配额和用量。',
  ls: '列出 znode 的子节点。-s：以及 stat；-w：并在列表下次变化时通知；-R：其下所有 znode。',
  printwatches: '是否输出监视和会话的事件。',
  quit: '结束命令行。',
  reconfig: '更改集群的成员。',
  redo: '重复此编号的命令；history 输出编号。',
  removewatches: '取消本客户端对路径的监视。-c：对子节点；-d：对数据。',
  set: '替换 znode 的数据。-v：仅当为此版本；-s：输出 stat；-b：数据为 base64。',
  setAcl: '设置谁可以对 znode 做什么：setAcl /a world:anyone:r,digest:user:hash:cdrwa。-R：包括其下的一切。',
  setquota: '限制路径的 znode 数量（-n、-N）或字节数（-b、-B）。小写的限制只产生警告。',
  stat: '输出 znode 的 stat。-w：并在它下次变化或创建时通知。',
  sync: '等待本会话的服务器得到此前提交的一切。',
  version: '输出命令行的版本。',
  whoami: '输出本会话的身份。',
};

export const shellInChinese: Translation<typeof shellInEnglish> = {
  'shell.explain': (p) => shellCommandsInChinese[p.name],
  'shell.welcomeSimulated': (p) =>
    `${p.servers} 台模拟服务器，ZooKeeper ${p.release}。“help” 列出命令，Tab 键补全。`,
  'shell.welcomeReal': (p) => `已连接 ${p.server}。“help” 列出命令，Tab 键补全。`,
  'shell.verbs': () =>
    [
      '',
      '用于模拟服务器：',
      '\tstatus                                各服务器的状态',
      '\tkill 3, start 3, pause 2, resume 2    服务器崩溃、启动、暂停、继续',
      '\tpartition 1,2|3, heal                 切断服务器之间的网络，以及恢复',
      '\tslow 1 200ms                          延迟服务器 1 与其他服务器之间的一切消息',
      '\texpire all                            使本命令行的会话（session）过期',
      '\tsessions, disconnect 1, loseReply 1   列出客户端；关闭连接；丢失写请求的应答',
      '\ttick 10s                              虚拟时间立即前进',
      '\treset                                 清空数据，换上新的服务器',
      '\tconnect 2                             在服务器 2 上建立新会话',
      '\tclient 2                              换成第二个客户端；client 1 换回来',
    ].join('\n'),
  'shell.allVerbs': (p) => `全部动词（“help cut” 显示其参数）：${p.verbs.join(', ')}`,
  'shell.noVerbs': () => '\n模拟服务器还可以崩溃、暂停和断网：zablab shell --servers 3',
  'shell.unknown': (p) =>
    `Command not found: ${p.name}${p.suggestion === null ? '（“help” 列出命令）' : `：是不是 “${p.suggestion}”？`}`,
  'shell.realServers': (p) => `${p.name}：仅用于模拟服务器（zablab shell --servers 3）`,
  'shell.server': (p) => `“${p.found}” 不是服务器：应为 2 这样的编号，或真实服务器的 HOST:PORT`,
  'shell.address': (p) => `--connect ${p.found}：应为 HOST:PORT[,HOST:PORT…][/PATH]，例如 localhost:2181`,
  'shell.noServer': (p) => `${p.servers}：没有服务器接受连接${p.reason === '' ? '' : `（${p.reason}）`}`,
};
