/** What `fuzz`, `replay`, `explain` and `shrink` say, in Simplified Chinese. */
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { alternatives, grouped } from '../../../../scenarios/text/format.ts';
import { type fuzzInEnglish, rate } from '../fuzz.ts';
import { propertyInChinese } from '../../../../scenarios/text/zh-CN/properties.ts';

const meant = (suggestion: string | null, otherwise: string): string =>
  suggestion === null ? otherwise : `：是否想写 “${suggestion}”？`;

const notShrunk: Readonly<Record<'interrupted' | 'late' | 'notAgain' | 'stuck' | 'long', string>> = {
  interrupted: '未缩短：被中断',
  late: '未缩短：时间内没有更短的',
  stuck: '未缩短：这样的运行每次耗时数秒，搜索到此结束',
  long: '未缩短：这次运行太长，无法多次重复',
  notAgain: '未缩短：重复这次运行时没有失败，说明其代码还依赖种子以外的东西',
};

export const fuzzInChinese: Translation<typeof fuzzInEnglish> = {
  'wrong.word': (p) =>
    `${p.option}：没有 “${p.word}”${meant(p.suggestion, `（应为 ${alternatives(p.known, 'zh-CN')}）`)}`,
  'wrong.needs': (p) => `${p.option} 需要与 ${p.needed} 一起使用`,
  'wrong.onlyOfPrograms': (p) => `${p.option} 只用于客户端程序，而这里没有程序`,
  'wrong.number': (p) => `${p.option}：应为 ${p.min} 到 ${grouped(p.max)} 的整数，实为 “${p.word}”`,
  'wrong.wallTime': (p) => `${p.option}：应为实际时间，例如 60s、5m 或 2h，实为 “${p.word}”`,
  'wrong.together': (p) => `${p.one} 与 ${p.other} 互斥：请只写其中一个`,
  'wrong.bug': (p) =>
    `--bug：没有缺陷 “${p.word}”${meant(p.suggestion, '（应为缺陷名或 JIRA 编号，“zablab fuzz --help” 列出全部）')}`,
  'wrong.accept': (p) =>
    `${p.option}：未知的缺陷“${p.word}”${meant(p.suggestion, '（应为 all，或报告中给出的名称，例如 ZOOKEEPER-4394）')}`,
  'wrong.campaignSeed': (p) =>
    `--seed：应为 1 到 ${p.max} 个字符，实为 ${p.found} 个：其后还要加上运行的序号`,
  'wrong.fuzzRecording': (p) =>
    `${p.path}：应为故事、zoo.cfg 或程序，实为录制的运行，其中的请求取决于当时的应答`,
  'wrong.otherCode': (p) => `${p.path}：该文件不存在，或者它或它用到的文件与搜索开始时不同`,
  'wrong.page': (p) => `${p.option}：应为 https://… 形式的地址，实为 “${p.word}”`,
  'wrong.outFile': (p) => `${p.option} ${p.path}：这是一个文件，此处应为目录`,
  'wrong.outDirectory': (p) => `${p.option} ${p.path}：无法写入该目录（${p.code}）`,
  'wrong.fileForgotten': (p) =>
    p.command === 'replay'
      ? '重放哪次失败？请给出胶囊：zablab replay zablab-failures/….zsim'
      : `哪次失败？请给出胶囊、故事或文件：zablab ${p.command} ack-outlives-log`,
  'wrong.nothingBreaks': (p) => `${p.word}：这次运行没有违反任何性质，无可解释，也无可缩短`,

  'fuzz.profile': (p) => `方案 ${p.profile}`,
  'fuzz.bug': (p) => `缺陷 ${p.name}`,
  'fuzz.servers': (p) => `${p.servers} 台服务器`,
  'fuzz.seed': (p) => `种子 ${p.seed}`,
  'fuzz.workers': (p) => `${p.savesThreads && p.workers > 1 ? '最多 ' : ''}${p.workers} 个线程`,
  'fuzz.alsoInNewest': (p) => `该版本还有其他缺陷，因此一半的运行使用只带这一个缺陷的 ${p.release}。`,
  'fuzz.added': () => '每次运行都会加入请求，以及 ZooKeeper 理应承受的故障。',
  'fuzz.notJudged': () => '不检查故事中的预期：有选项改动了这个故事。',
  'fuzz.progress': (p) =>
    [
      p.of === null ? `${grouped(p.runs)} 次运行` : `${grouped(p.runs)} / ${grouped(p.of)} 次运行`,
      `每秒 ${rate(p.runsPerSecond)} 次`,
      `每秒 ${rate(p.eventsPerSecond)} 个事件`,
      ...(p.allProbes === 0 ? [] : [`覆盖目标 ${p.probes} / ${p.allProbes}`]),
      ...(p.broken === 0 ? [] : [`${p.broken} 条性质被违反`]),
      ...(p.left === null ? [] : [`还剩 ${p.left}`]),
    ].join(' · '),
  'fuzz.shrinking': (p) => `正在缩短 ${p.number} / ${p.of}：${p.property}`,
  'fuzz.group': (p) => {
    const more = p.runs - 1 - p.others.length;
    const also =
      p.others.length === 0
        ? ''
        : `，还有 ${p.others.join('、')}${more > 0 ? ` 和另外 ${grouped(more)} 次` : ''}`;
    return `${p.property}：在运行 ${p.first} 中${p.isOfProgram ? `失败（种子 ${p.seed}）` : '被违反'}${also}`;
  },
  'fuzz.swarm': () => '配置',
  'fuzz.shrunk': () => '缩短',
  'fuzz.shrunkTo': (p) =>
    `${p.before > p.after ? `从 ${p.before} 步` : ''}到 ${p.after} 步，${grouped(p.events)} 个事件${p.isOutOfTime ? '；已到时间上限，更快的机器可能找到更短的故事' : p.isDone ? '' : '；已到上限，到此为止'}`,
  'fuzz.notShrunk': (p) => notShrunk[p.why],
  'fuzz.shrinkError': (p) => `未缩短：缩短因出错而中止：${p.error}`,
  'fuzz.noKnownBug': (p) => `没有已知缺陷能解释：${p.release} 之后的修复都不能避免这一切`,
  'fuzz.program': () => '客户端',
  'fuzz.programApart': (p) => `程序“${p.name}”；它的请求和集群都在胶囊里，不在下面的步骤中`,
  'fuzz.requests': (p) => `程序发出了 ${grouped(p.requests)} 个请求`,
  'fuzz.replay': () => '重放',
  'fuzz.runs': () => '运行',
  'fuzz.size': (p) =>
    `${grouped(p.runs)} 次，${grouped(p.events)} 个事件，用时 ${p.elapsed}（每秒 ${rate(p.runsPerSecond)} 次、${rate(p.eventsPerSecond)} 个事件）`,
  'fuzz.perCpuMinute': (p) =>
    `每分钟 CPU 时间：${rate(p.runsPerCpuMinute)} 次运行，其中 ${rate(p.failuresPerCpuMinute)} 次失败`,
  'fuzz.verdicts': () => '恢复',
  'fuzz.tickTime': (p) => `tickTime ${p.tickTime} ms`,
  'fuzz.recoverable': (p) =>
    `${grouped(p.runs)} 次可恢复${p.runs === 0 ? '' : `，最慢的用时 ${p.slowest}`}${p.tickTime === undefined ? '' : `，tickTime\u00a0${p.tickTime}\u00a0ms`}${p.run === undefined ? '' : `（--only ${p.run}）`}`,
  'fuzz.unrecoverable': (p) =>
    `${grouped(p.runs)} 次不可恢复：${p.because}${p.first === null ? '' : `（${p.runs === 1 ? '' : '首次为'}运行 ${p.first}）`}`,
  'fuzz.reused': (p) => `${grouped(p.runs)} 次读自结果文件，未重新运行`,
  'fuzz.undecided': (p) => `${grouped(p.runs)} 次在检查恢复之前已失败`,
  'fuzz.stoppedProcedures': (p) =>
    `${grouped(p.runs)} 次运行中，操作流程因等待超时而停止${p.resumed === 0 ? '' : `；其中 ${p.resumed} 次只要照样继续下一步，所有服务器就会恢复服务`}`,
  'fuzz.cutShort': (p) => `${grouped(p.runs)} 次提前结束：事件过多`,
  'fuzz.probes': () => '覆盖率',
  'fuzz.reached': (p) =>
    p.reached === p.all ? `全部 ${p.all} 个目标都已达到` : `达到 ${p.reached} 个目标，共 ${p.all} 个`,
  'fuzz.notReached': (p) => `未达到：${p.names}`,
  'fuzz.properties': () => '性质',
  'fuzz.brokenProperties': (p) => `${p.broken} 项被违反`,
  'fuzz.digest': () => '摘要',
  'fuzz.interrupted': (p) => `完成 ${grouped(p.runs)} 次运行后被中断。到此为止：`,
  'capsule.holds': (p) =>
    `不再被违反：${p.property}${p.objection === null ? '' : `；在此之前模型自身的断言失败：${p.objection}`}`,
  'capsule.gone': (p) =>
    `${p.path}：警告：这个失败由 zablab ${p.by} 记录。在 ${p.own} 中故事的运行过程不同，${p.property === null ? '没有重现它' : `不再违反“${propertyInChinese(p.property)}”`}`,
  'capsule.ownChanged': (p) => `运行已经改变，而只有提出该性质的测试才能检查它：${p.property}`,

  'shrink.progress': (p) => `尝试 ${grouped(p.attempts)} 次 · ${p.steps} 步 · ${grouped(p.events)} 个事件`,
  'progress.cause': () => '正在查找失败的原因',
  'progress.harms': (p) => `这次运行导致：${p.text}`,
  'progress.again': () => '正在重新运行故事，以确定哪些缺陷有影响',
  'progress.file': (p) => `正在检查 ${p.name}（第 ${p.number} 个，共 ${p.of} 个）`,
  'progress.files': (p) => `正在处理 ${p.names}`,
  'progress.trying': () => '正在注入故障并尝试补救办法',
  'shrink.explain': () => '解释',
};
