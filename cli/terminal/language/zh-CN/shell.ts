/** Texts of `zablab shell`: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/index.ts';
import type { shellInEnglish } from '../shell.ts';
import { shellCommandsInChinese } from './shellCommands.ts';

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
  'shell.either': (p) => `${p.option} 描述模拟服务器，--connect 指定真实服务器：只能用其一`,
};
