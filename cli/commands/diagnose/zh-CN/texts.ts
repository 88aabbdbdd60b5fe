import { duration, grouped, list } from '../../../../scenarios/text/format.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

const topics = {
  losses: '数据丢失',
  exits: '已退出',
  unknown: '无法确定',
  leaders: '领导者',
  elections: '选举',
  outages: '中断',
  troubles: '问题',
  knownBugs: '已知缺陷',
  notes: '说明',
};

export const chinese: Translation<typeof english> = {
  'label.note': () => '说明',
  'label.advice': () => '建议',
  'label.story': () => '故事',
  'logs.label': (p) => topics[p.topic],
  'logs.heading': (p) =>
    [
      `${p.files} 份日志，${grouped(p.lines)} 行`,
      p.servers.length > 0 && `服务器 ${list(p.servers, 'zh-CN')}`,
      p.release && `ZooKeeper ${p.release}`,
      p.day,
    ]
      .filter(Boolean)
      .join(' · '),
  'logs.cited': (p) => `[${p.basis === 'shown' ? '日志所示' : '推断'}：${p.places}]`,
  'logs.more': (p) => `此前还有 ${p.more} 条（--json 给出全部）`,
  'logs.written': (p) =>
    p.agrees
      ? `${p.path} 是重建的故事：它的运行得出了日志中的领导者和中断`
      : `已写出 ${p.path}，但它的运行得不出日志中的领导者和中断，因此不提供假设分析。请手工改正其步骤`,
  'logs.whatIf': (p) => `假设：${p.change}。${p.price}`,
  'logs.noStory': (p) => `--out ${p.path}：这些日志不足以得出故事：请传入所有服务器的日志，且其中要有选举`,
  'wrong.optionFor': (p) => `${p.option} 用于修改故事或配置，不适用于 ${p.input}`,
  'configuration.verdict': (p) =>
    p.isSound
      ? `这份配置是稳妥的${p.risks === 0 ? '' : '，但磁盘终将写满'}`
      : p.risks === 0
        ? '这份配置不能正常工作'
        : `这份配置有 ${p.risks} 项风险`,
  'configuration.notKnown': () => '无法确定这份配置是否稳妥',
  'configuration.unknown': () => '未知',
  'configuration.fetchLabel': () => '请获取',
  'configuration.fetch': () =>
    '每台运行中服务器的 zoo.cfg 和 myid（用 “docker exec” 或 “kubectl exec” 执行 cat；日志中 “Reading configuration from” 之后就是文件名），或它们的日志',
  'configuration.fetchLogs': () => '所有服务器从启动开始的日志',
  'configuration.failures': () => '失败',
  'configuration.risks': () => '风险',
  'configuration.faults': () => '如果',
  'configuration.trialLabel': () => '假设',
  'configuration.trial': () => '以下各行描述的是 zablab 自己的实验，不是真实的事故',
  'configuration.tradeOffLabel': () => '权衡',
  'configuration.tradeOff': (p) =>
    `syncLimit × tickTime 为 ${duration(p.limitMs * 1_000)}。调小后，失去的领导者更快被替换，但较短的暂停也会引发选举；调大则相反`,
  'configuration.listOnly': () =>
    '这个文件只列出了服务器，因此采用了 ZooKeeper 示例文件的时限。请把 zoo.cfg 一并传入',
  'configuration.noRelease': () => '文件没有指明 zablab 已知的版本：请用 --release 选择',
  'wrong.mixed': (p) => `${p.one} 和 ${p.other} 不能一起诊断：请传入一个故事，或配置文件，或日志，或数据目录`,
};
