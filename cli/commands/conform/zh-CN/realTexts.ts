import type { RealHarm } from '../../../../apps/conform/lockstep/harms.ts';
import type { Compared, Help, PlayedDifference } from '../../../../apps/conform/lockstep/outcome.ts';
import { zxid } from '../../../../scenarios/text/narration/words.ts';
import { realInChinese } from '../../../../search/damage/zh-CN/realWords.ts';
import { say } from '../../../../api/message.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { duration, list, moment } from '../../../../scenarios/text/format.ts';
import { propertyName } from '../../../../scenarios/text/property.ts';
import type { english } from '../realTexts.ts';

const helps: Readonly<Record<Help['kind'], string>> = {
  syncEarly: '其磁盘比模型的更早完成',
  extraSync: '其磁盘完成了一次模型中没有的写入或同步',
  threadEarly: '其某个线程比模型的更早继续',
  timerEarly: '一个已到期的定时器比模型的更早触发',
  timeoutEarly: '一条连接在超时前几毫秒被关闭',
  acksSwapped: '两个线程的数据包被排成模型中的顺序',
  spinEnded: '它不停地记录同一个错误，因此被暂停到故事结束',
  answerDropped: '略去了它在角色即将结束时对选票的回复',
  acceptedLate: '一个客户端的连接在它开始服务之后才交给它',
  notSent: '略去了它在一条连接上最后的数据包，因为模型的线程还没有发出它们',
  pingSkipped: '略去了模型的一次 ping',
};

const fields: Readonly<Record<string, string>> = {
  up: '是否在运行',
  state: '角色',
  zxid: '最后的 zxid',
  log: '日志',
};

const titleOf = (property: string): string => say(propertyName(property), 'zh-CN');

function endOf({ servers, trees }: Compared): string {
  if (servers === 0) return '结束时每台服务器都已暂停或正忙，因此没有比较';
  const views = `结束时 ${servers} 台服务器的角色、纪元和日志`;
  return trees === 0
    ? `${views}；没有比较 znode，因为仍有工作在进行，或没有服务器建立会话`
    : `${views}，以及 ${trees} 台的 znode`;
}

function differenceOf({ about, server, peer, field, recorded, simulated }: PlayedDifference): string {
  const other = peer === null ? '客户端' : `服务器 ${peer} `;
  const sides = (show: (value: PlayedDifference['recorded']) => string): string =>
    `ZooKeeper：${show(recorded)}；模型：${show(simulated)}`;
  const plain = sides((value) => (value === null || value === '' ? '无' : String(value)));
  const either = (yes: string, no: string): string => sides((value) => (value === true ? yes : no));
  switch (about) {
    case 'packet':
    case 'reply':
      return `服务器 ${server} 发给${other}的内容。${plain}`;
    case 'vote':
      return `服务器 ${server} 的选票。${plain}`;
    case 'dial':
      return `服务器 ${server} 连接的领导者。${plain}`;
    case 'accept':
      return `${other}到服务器 ${server} 的连接。${either('接受', '拒绝')}`;
    case 'close':
      return `服务器 ${server} 与${other}的连接。${either('关闭', '保持')}`;
    case 'exit':
      return `服务器 ${server} 的进程。${either('退出', '继续运行')}`;
    case 'promise':
      return `服务器 ${server} 向${other}发送 ${field} 时磁盘上的内容。${sides((ids) => (ids === '' ? '尚未同步' : `已在 ${String(ids)} 上同步`))}`;
    case 'sync':
      return `服务器 ${server} 接下来同步的内容。${plain}`;
    case 'session':
      return `结束时服务器 ${server} 上的新会话。${either('已建立', '未建立')}`;
    case 'harm':
      return '损害。ZooKeeper 有下述损害，而模型没有';
    case 'state':
      return `结束时服务器 ${server} 的状态（${fields[field] ?? field}）。${plain}`;
  }
}

function harmOf(harm: RealHarm): string {
  switch (harm.name) {
    case 'split-brain': {
      const [first, second] = harm.leaders;
      if (harm.zxid === null && first.epoch !== second.epoch)
        return `服务器 ${first.server} 和 ${second.server} 同时担任领导者，并且各自接受了一次写入`;
      return harm.zxid === null
        ? `服务器 ${first.server} 和 ${second.server} 都领导过纪元 ${first.epoch}`
        : `服务器 ${second.server} 在没有 ${zxid(harm.zxid)} 的情况下成为纪元 ${second.epoch} 的领导者之后，服务器 ${first.server} 仍提交了它`;
    }
    case 'lost-write':
      return `${harm.path} ${harm.value === null ? '的删除' : `= ${harm.value} `}已得到应答，却${harm.isEverywhere ? '' : `在服务器 ${list(harm.servers, 'zh-CN')} 上`}丢失了${harm.found === null ? '' : `：客户端读到${harm.found === harm.value ? '更早一次写入的' : ''} ${JSON.stringify(harm.found)}`}`;
    case 'different-data':
      return `客户端读到不同的数据：${harm.path} 在服务器 ${harm.servers[0]} 上为 ${harm.values[0] ?? '不存在'}，在服务器 ${harm.servers[1]} 上为 ${harm.values[1] ?? '不存在'}`;
    case 'outage':
      return `故事留下了达到法定人数的已启动服务器，消息也即时送达，但又过了 ${duration(harm.lastedUs)} 仍没有写入能够成功（仍在运行：${list(harm.servers, 'zh-CN') || '无'}）`;
    case 'exit':
      return `服务器 ${harm.server} 已退出，退出码为 ${harm.code}`;
  }
}

export const chinese: Translation<typeof english> = {
  'real.heading': (p) =>
    `ZooKeeper ${p.release} 对比 ${p.model} 的模型（${p.isFixed ? '含 zablab 的修复' : '与发布时相同'}）`,
  'real.playing': (p) => `正在运行 ${p.name}`,
  'real.agrees': (p) => `一致：${p.votes} 张选票、${p.packets} 个数据包和 ${p.replies} 个应答；${endOf(p)}`,
  'real.differs': (p) => `在 ${moment(p.atUs)} 出现不同：${differenceOf(p)}`,
  'real.unplayable': (p) => realInChinese.unplayable(p.obstacles),
  'real.stuck': (p) =>
    `无法运行：服务器 ${p.server} ${p.error === null ? '始终没有静止下来' : `无法启动：${p.error}`}`,
  'real.race': ({ race, difference }) =>
    `无法运行到 ${moment(race.fromUs)} 之后：服务器 ${race.server} 中有竞争。在 ${moment(difference.atUs)} 出现不同：${differenceOf(difference)}。如果该服务器的线程换一种顺序，模型的行为就与 ZooKeeper 相同，但无法强制真实线程的顺序`,
  'real.verdict': (p) =>
    p.verdict === 'present'
      ? '损害仍然存在'
      : p.verdict === 'gone'
        ? `损害已消失：真实服务器经历了故事的每一步，没有出现 ${p.names.join(' 或 ')}`
        : `关于损害没有结论：${p.missedAtUs !== null ? `没有看到 ${moment(p.missedAtUs)} 的步骤像模型中那样发生` : p.hasZnodes ? '真实服务器没有出现损害，但这个故事在模型中也只是违反了性质' : '结束时有真实服务器的 znode 无法读取'}`,
  'real.before': (p) => `此前：${p.line}`,
  'real.error': (p) => `服务器 ${p.server} 最后的错误：${p.error}`,
  'real.page': (p) =>
    [
      `# ZooKeeper ${p.release} 的一次测试\n\n测试在 Java ${p.javaVersion} 上运行了 ${p.servers} 台服务器，控制着它们的网络、磁盘和时钟，并与 ZooKeeper 的模型比较。`,
      `## 结果\n\n${p.result}`,
      `## 步骤（时间和应答来自模型）\n\n${p.steps}`,
      `## 如何重现\n\n安装 zablab，然后在本页所在的文件夹中运行以下命令。\`--real\` 指定要测试的 ZooKeeper。\n\n${p.command}`,
      `## 文件\n\n每个以数字命名的文件夹包含一台服务器的 \`zoo.cfg\`、\`zookeeper.log\` 和数据。日志中的 22:13:20 即时刻 0。 \`packets.txt\` 列出每个请求、数据包、同步和故障，其中的 1.6 即 zxid 0x100000006。`,
    ].join('\n\n'),
  'real.noReply': () => '没有结论：这个故事中有一步没有生效，也没有客户端得到应答',
  'real.nothing': () => '没有结论：这个故事中没有服务器发送任何内容',
  'real.harm': (p) =>
    `在 ZooKeeper ${p.release} 上，${p.harm.readAtUs === undefined ? '' : `在 ${moment(p.harm.readAtUs)}，`}${harmOf(p.harm)}`,
  'real.unseen': (p) =>
    `这个故事本应违反 “${titleOf(p.property)}”，但在 ${p.release} 的模型中没有违反：本次运行不能证实这一点`,
  'real.violated': (p) =>
    `模型在这些步骤中违反了 “${titleOf(p.property)}”；${p.hasZnodes ? '真实服务器的客户端没有看到损害' : '结束时无法读取任何真实服务器的 znode，因此不知道是否有损害'}`,
  'real.moreHarms': (p) => `另有 ${p.more} 次写入`,
  'real.help': (p) =>
    `在 ${moment(p.atUs)} 协助了服务器 ${p.server}${p.times > 1 ? `（另有 ${p.times - 1} 次）` : ''}：${helps[p.kind]}`,
  'real.kept': (p) => `报告、故事、数据包、日志和磁盘：${p.path}`,
  'real.total': (p) =>
    `${p.stories} 个故事：${p.agreeing} 个一致（${p.helped} 个经过协助），${p.differing} 个不同，${p.unplayed} 个没有结论`,
  'real.unknownRelease': (p) => `模型没有 ZooKeeper ${p.release} 这一系列的版本：请用 --release 选择一个`,
  'real.cannotWrite': (p) => `${p.path}：无法写入此文件夹（${p.code}）`,
  'real.missing': () =>
    'conform 在真实服务器上运行故事：请加上 --real PATH，如 --real /usr/share/java/zookeeper.jar',
};
