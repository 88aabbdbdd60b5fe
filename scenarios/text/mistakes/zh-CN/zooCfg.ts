/** Errors and warnings about the files of a server: Chinese. */
import type { ErrorParams } from '../../../../model/configuration/zooCfg/index.ts';
import type { Translation } from '../../catalogue.ts';
import { grouped, list } from '../../format.ts';
import type { zooCfgInEnglish } from '../zooCfg.ts';
import { hasComment, nearestKey, shown } from '../zooCfgWords.ts';

const exceptions: Readonly<Record<ErrorParams['zooCfg.javaException']['exception'], string>> = {
  ArrayIndexOutOfBoundsException: '必需的部分为空',
  StringIndexOutOfBoundsException: '相对路径至少要有两个字符，请写 “./”',
};

const roles: Readonly<Record<string, string>> = { participant: '参与者', observer: '观察者' };
const roleName = (role: string): string => roles[role] ?? role;

const COMMENT = 'zoo.cfg 不支持行尾注释：请把注释单独写成一行';
const unlessComment = (value: string, text: string): string => (hasComment(value) ? COMMENT : text);

function notANumber(key: string, value: string): string {
  if (hasComment(value)) return COMMENT;
  const needs = `“${shown(key)}” 应为${key === 'version' ? '十六进制整数' : '整数'}`;
  if (value === '') return `${needs}，实际为空`;
  if (/^[+-]?\d+$/.test(value)) return `${needs}，而 ${shown(value)} 对 Java 来说过大`;
  return `${needs}，实际为 “${shown(value)}”${/\s$/.test(value) ? '（请删去末尾的空格）' : ''}`;
}

export const zooCfgInChinese: Translation<typeof zooCfgInEnglish> = {
  'zooCfg.fileMissing': (p) => `没有文件 “${shown(p.path)}”`,
  'zooCfg.malformedEscape': () =>
    '\\u 之后应有四位十六进制数字（要写反斜杠，请写两个）：ZooKeeper 会拒绝整个文件',

  'zooCfg.notANumber': (p) => notANumber(p.key, p.value),
  'zooCfg.notANumberInKey': (p) => `“${shown(p.key)}” 中缺少编号：请写在点号之后`,
  'zooCfg.cnxTimeoutNotANumber': (p) => notANumber('cnxTimeout', p.value),
  'zooCfg.notABoolean': (p) =>
    unlessComment(p.value, `“${shown(p.key)}” 只能是 true 或 false，不能是 “${shown(p.value)}”`),
  'zooCfg.notAnInterval': (p) =>
    unlessComment(
      p.value,
      `“${p.key}” 需要整数（单位为小时，或后接 ms、s、m、h、d），却是 “${shown(p.value)}”`,
    ),
  'zooCfg.portOutOfRange': (p) => `${p.port} 不是端口：端口从 0 到 65535`,
  'zooCfg.electionAlg': (p) => `选举算法 ${p.value} 已不存在：请用 3`,
  'zooCfg.unknownPeerType': (p) =>
    unlessComment(p.value, `“${shown(p.value)}” 不是角色：请写 participant 或 observer`),
  'zooCfg.javaException': (p) =>
    `ZooKeeper 读到 “${shown(p.value)}” 时抛出 ${p.exception} 而退出：${exceptions[p.exception]}`,

  'zooCfg.dataDirNotSet': () => '缺少 “dataDir”',
  'zooCfg.addressWithoutPort': (p) => `“${p.key}” 需要 “${p.needs}”，而它不存在`,
  'zooCfg.tickTimeNotSet': () => '“tickTime” 为 0，视同未设置',
  'zooCfg.sessionTimeoutsCross': (p) => `会话超时的下限 ${p.minMs} ms 大于上限 ${p.maxMs} ms`,
  'zooCfg.saslNeeds': (p) => `“${p.key}” 需要 “${p.needs}”`,
  'zooCfg.noAuthProvider': (p) =>
    `TLS 客户端要用 “${shown(p.scheme)}” 认证，但缺少 “authProvider.${shown(p.scheme)}”`,
  'zooCfg.belongsInDynamicFile': (p) => `“${shown(p.key)}” 必须写在 “dynamicConfigFile” 指定的动态文件中`,
  'zooCfg.notForDynamicFile': (p) => `“${shown(p.key)}” 不能写在动态文件中：那里只能有服务器、组和权重`,
  'zooCfg.versionInDynamicFile': () => '这里不能写 “version”：动态文件的版本在文件名中',

  'zooCfg.serverForm': (p) =>
    unlessComment(
      p.value,
      `“${shown(p.value)}” 不是服务器：请写 host:port:port 或 host:port:port:role，之后可加 ;port 或 ;host:port`,
    ),
  'zooCfg.addressUnresolved': (p) =>
    unlessComment(
      p.port,
      /\s/.test(p.port) ? `“${shown(p.port)}” 不是端口：请删去空格` : `“${shown(p.port)}” 不是端口`,
    ),
  'zooCfg.bracketNotClosed': (p) => `“${shown(p.text.slice(1))}” 之前的方括号没有闭合`,
  'zooCfg.bracketWithoutPort': (p) => `“${shown(p.text)}” 之后没有端口`,
  'zooCfg.samePort': (p) => `服务器 ${p.server} 的跟随端口和选举端口不能同为 ${p.port}`,
  'zooCfg.multipleAddressesDisabled': (p) =>
    `服务器 ${p.server} 有多个地址：启动 Java 时请加上 -Dzookeeper.multiAddress.enabled=true（文件中的 “multiAddress.enabled” 读取得太晚）`,
  'zooCfg.rolesDiffer': (p) => `服务器 ${p.server} 的各个地址角色不一：此处为${roleName(p.role)}`,

  'zooCfg.noVoters': () => '没有服务器可以投票，而单机模式已关闭（“standaloneEnabled=false”）',
  'zooCfg.observersWithoutVoters': (p) => `没有服务器可以投票：只有 ${p.observers} 个观察者`,
  'zooCfg.observersWithoutQuorum': (p) =>
    `只有一个参与者时服务器单机运行，不能有观察者，而这里有 ${p.observers} 个`,
  'zooCfg.serverInTwoGroups': (p) => `服务器 ${p.server} 同时属于两个组：各组不得重叠`,
  'zooCfg.serverInNoGroup': (p) => `服务器 ${p.server} 不属于任何组：有组或权重时，每个参与者都要属于某一组`,
  'zooCfg.groupMemberWithoutWeight': (p) =>
    `第 ${p.group} 组含有服务器 ${p.server}，它不是参与者，也没有权重：ZooKeeper 会抛出 NullPointerException 而退出`,

  'zooCfg.myidNotANumber': (p) =>
    `myid 的第一行应为一个没有空格的整数，${p.text === '' ? '实际为空' : `实际为 “${shown(p.text)}”`}`,
  'zooCfg.myidMissing': () => '缺少 myid：集群中的每台服务器都需要它',
  'zooCfg.initLimitNotSet': () => '缺少 “initLimit”：集群需要它',
  'zooCfg.syncLimitNotSet': () => '缺少 “syncLimit”：集群需要它',
  'zooCfg.clientAddressDiffers': (p) =>
    `服务器 ${p.server} 面向客户端的地址，此处为 ${shown(p.own)}，它自己那一行则为 ${shown(p.listed)}`,
  'zooCfg.notInServerList': (p) =>
    `myid 是 ${p.server}，而没有服务器 ${p.server}（现有服务器 ${list(p.servers, 'zh-CN')}）`,
  'zooCfg.idTooLargeForTtl': (p) =>
    `启用 “extendedTypesEnabled” 后编号最大为 ${p.max}，而这台服务器是 ${p.server}：它一当选领导者就会退出`,

  'zooCfg.outsideModel': (p) =>
    `“${shown(p.key)}” 为 ${p.value}，而 zablab 只接受 ${grouped(p.min)}${p.min === p.max ? '' : ` 到 ${grouped(p.max)}`}`,
  'zooCfg.serverTwice': (p) => `服务器 ${p.server} 有两行：ZooKeeper 随机采用其中一行，请只保留一行`,
  'zooCfg.groupMemberNotVoter': (p) => `第 ${p.group} 组含有服务器 ${p.server}，而它不能投票：zablab 不支持`,
  'zooCfg.groupTwice': (p) => `第 ${p.group} 组有两行：ZooKeeper 算作两组，但只填充一组：zablab 不支持`,
  'zooCfg.groupWithoutMembers': (p) => `第 ${p.group} 组为空，但 ZooKeeper 仍然计数：zablab 不支持`,
  'zooCfg.sameMyid': (p) => `两台服务器的 myid 都是 ${p.server}`,

  'zooCfg.relativePath': (p) => `“${shown(p.path)}” 是相对路径：如果有意如此，请写 “./${shown(p.path)}”`,
  'zooCfg.backslashDropped': (p) =>
    `Java 会丢弃单个反斜杠，把这个路径读作“${shown(p.path)}”：请写 “/” 或 “\\\\”`,
  'zooCfg.snapRetainCount': (p) => `至少保留 ${p.used} 个快照，所以 ${p.value} 按 ${p.used} 处理`,
  'zooCfg.onlyOneServer': (p) => `服务器 ${p.server} 是唯一的参与者，所以它单机运行，服务器列表不起作用`,
  'zooCfg.runsStandalone': () => '没有列出其他服务器：该服务器单机运行',
  'zooCfg.toleratesNoFailure': (p) => `有 ${p.voters} 个参与者：不能容忍任何故障；请至少用 3 个`,
  'zooCfg.evenVoters': (p) => `${p.voters} 个参与者能容忍的故障数与 ${p.voters - 1} 个相同：建议取奇数`,
  'zooCfg.evenGroups': (p) =>
    p.groups === 2
      ? '只有 2 个组时，法定人数（quorum）需要两个组都在：一个组失效，另一个也无法继续。请增加第三个组'
      : `${p.groups} 个组能容忍的失效组数与 ${p.groups - 1} 个组相同：请用奇数个组`,
  'zooCfg.neededServers': (p) =>
    `按这些组和权重，失去一台服务器就可能使所有写入停止：每个法定人数（quorum）都需要 ${p.servers.join('、')}`,
  'zooCfg.peerTypeDiffers': (p) =>
    `“peerType” 为${roleName(p.written)}，服务器列表中则为${roleName(p.listed)}：以列表为准`,
  'zooCfg.noClientPort': () => '没有客户端端口：客户端无法连接该服务器',
  'zooCfg.valueReplaced': (p) => `“${p.key}” 不能是 “${shown(p.value)}”：ZooKeeper 改用 ${p.used}`,

  'zooCfg.keyOverridden': (p) =>
    `“${shown(p.key)}” 在后面再次出现，以最后一次为准${p.key.startsWith('server.') ? '。请给每台服务器不同的编号' : ''}`,
  'zooCfg.keyUnknown': (p) => {
    const nearest = nearestKey(p.key);
    return nearest === null
      ? `未知的键 “${shown(p.key)}”：ZooKeeper 会忽略它`
      : `未知的键 “${shown(p.key)}”：是否想写 “${nearest}”？`;
  },
  'zooCfg.keyOfLaterRelease': (p) => `“${p.key}” 在 ZooKeeper ${p.since} 之前不起作用`,
  'zooCfg.keyNamedOtherwise': (p) => `“${shown(p.key)}” 在该文件中不起作用：ZooKeeper 读取的是 “${p.name}”`,
  'zooCfg.keyNeedsJvm': (p) => `“${p.key}” 在该文件中不起作用：请用 -D${p.key}=… 传给 Java`,
  'zooCfg.addressOfReader': (p) =>
    `其他服务器无法连接服务器 ${p.server}：对读取它的每台服务器来说，这个地址都是本机；请写主机名`,
  'zooCfg.otherPort': (p) => `服务器 ${p.server} 不在端口 ${p.listed}：按它自己的文件，它监听的是 ${p.own}`,
  'zooCfg.addressTwice': (p) => `服务器 ${p.other} 和 ${p.server} 都使用 ${shown(p.address)}`,

  'zooCfg.keyIgnored': (p) => `“${shown(p.key)}” 在此不起作用：zablab 不模拟它`,
  'zooCfg.serverWithoutFiles': (p) => `服务器 ${p.server} 在服务器列表中，但缺少它自己的文件`,
};
