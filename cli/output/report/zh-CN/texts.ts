import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped, moment } from '../../../../scenarios/text/format.ts';
import { LAST_CHECKED } from '../../../../model/bugs/affected.ts';
import { harmsInChinese } from '../../../../search/damage/zh-CN/harmWords.ts';
import type { HarmName } from '../../../../scenarios/run/harm/harm.ts';
import type { english } from '../texts.ts';

const harmWords = (harm: HarmName): string => harmsInChinese.names[harm];

export const chinese: Translation<typeof english> = {
  'record.subject.story': () => '故事',
  'record.subject.program': () => '客户端程序',
  'record.subject.capsule': () => '记录的失败',
  'record.subject.homework': () => '作业',
  'record.subject.search': () => '搜索',
  'record.subject.invariant': () => '不变式',
  'record.subject.command': () => '命令',
  'record.subject.other': () => '文件',
  'record.search': () => '随机运行',
  'record.builtIn': () => '自带的故事',
  'record.builtInPassed': (p) => `${p.passed} 个符合预期；各自的版本和缺陷见 --detail`,
  'record.toRepeat': (p) => `再现：${p.command}`,
  'record.missed': () => '没有结论：要求的内容有一部分没有得到检查',
  'record.sarifRule': (p) => `zablab 检查时给出的错误或警告（${p.name}）。`,
  'record.sarifHelp': () => '消息说明发现了什么。错误消息的末尾是再现它的命令。',
  'record.noVerdict': (p) => `没有结论：${p.text}`,
  'record.noVerdictHeading': () => '没有结论：没有发现失败，但要求的内容没有全部得到检查。',
  'record.missedHeading': () => '此外，要求的内容没有全部得到检查。',
  'record.noRuns': () => '未做任何检查：没有完成任何运行',
  'record.interrupted': () => '在结束之前被中断',
  'record.story': (p) => `${grouped(p.events)} 个事件，${p.ended}；${p.results}`,
  'record.violated': (p) => `${p.held}，${p.violated} 项被违反`,
  'record.program': (p) => `${grouped(p.runs)} 次运行，${p.ended}；发生了 ${p.faults} 个故障`,
  'record.searched': (p) => `${grouped(p.runs)} 次运行，${grouped(p.events)} 个事件`,
  'record.judged': () => '检查',
  'record.claimRuns': (p) =>
    `${p.name === null ? '' : `“${p.name}”`}在 ${grouped(p.runs)} 次运行中${p.isReached ? '达到' : '得到检查'}`,
  'record.wait': (p) =>
    `${p.text}：最长等待 ${moment(p.us)}，${p.excusedUs === 0 ? '全部计时' : `其中 ${moment(p.excusedUs)} 未计时；单次等待最多计时 ${moment(p.countedUs)}`}`,
  'record.accepted': (p) =>
    `已接受${p.claim === null ? '' : p.claim === 'held' ? '，你的声明仍然成立' : '，但你的声明被违反了'}：${p.all.map((one) => `${one.bugs.includes('all') ? '已知缺陷' : one.bugs.join(' + ')}（${grouped(one.runs)} 次运行）`).join('、')}`,
  'record.claim.held': () => '你的声明直到这次运行结束都成立，但一条内置性质被违反了。',
  'record.claim.violated': () =>
    '这个故事（连同添加的步骤）运行到结束时，你的声明被违反；一条内置性质也被违反了。',
  'record.claim.unknown': () => '这次运行违反了一条内置性质，你的声明未能检查到运行结束。',
  'record.fix': (p) =>
    p.release === null
      ? `截至 ZooKeeper ${LAST_CHECKED}，没有版本${p.bugs === 1 ? '修复该缺陷' : '修复全部这些缺陷'}。`
      : `请升级：ZooKeeper ${p.release} 已修复${p.bugs === 1 ? '该' : '这些'}缺陷。`,
  'record.accept': () => '接受',
  'record.toAccept': (p) => `要容忍${p.bugs === 1 ? '该' : '这些'}缺陷而通过检查，请使用 ${p.option}`,
  'record.toAcceptOwn': (p) =>
    `该失败不需要额外的故障，在真实服务器上也可能发生：请修改步骤或设置。若只想隐藏它，请使用 ${p.option}`,
  'record.toAcceptAll': (p) => `要容忍以上所有缺陷而通过检查，请使用 ${p.option}`,
  'record.passesWithout': (p) =>
    `以下任一改动都会使该失败消失：${[
      ...(p.bug === null ? [] : [`修复 ${p.bug}`]),
      ...p.settings.map(
        ([one, tried]) =>
          `把 ${one} 改为${one.includes(':observer') ? '投票者' : tried ? ` ${tried}` : '默认值'}`,
      ),
      ...(p.odd === null ? [] : [`把 ${p.odd} 改得与其他文件一致`]),
      ...(p.remedy === null ? [] : [`设置 ${p.remedy}`]),
      ...p.steps.map((one) => `去掉步骤 ${one}`),
      ...(p.from === null ? [] : [`去掉从 ${p.from} 起的故障`]),
    ].join('；')}`,
  'record.quorum': (p) =>
    `当时的法定人数是 ${p.voters.length} 个投票者（${p.voters.join('、')}）中的 ${p.needed} 个${p.changes.length === 0 ? '' : `，此前的成员变更：${p.changes.join('、')}`}${p.others.length === 0 ? '' : `；在运行但没有投票权：${p.others.join('、')}`}${p.down.length === 0 ? '' : `；${p.at} 时已停止、已暂停或仍在启动：${p.down.join('、')}`}`,
  'record.weights': (p) =>
    `当时的法定人数需要${p.groups.length > 1 ? '过半数的分组，且在这些分组中各占' : ''}一半以上的权重：${p.groups.join(' | ')}`,
  'record.expired': (p) => `一个会话在 ${p.at} 过期，协商的超时是 ${p.timeout}`,
  'record.otherRun': (p) => `另一个失败的原因：${p.bug}`,
  'record.expectationRuns': (p) =>
    `${p.texts.length === 0 ? `${p.count} 个预期` : p.texts.map((text) => `“${text}”`).join('、')}在 ${grouped(p.runs)} 次不添加故障的运行中得到检查`,
  'record.allRuns': (p) => `${p.count} 个声明和预期，每个至少经过 ${grouped(p.runs)} 次运行`,
  'record.notRecovered': (p) => `${grouped(p.runs)} 次运行没有恢复`,
  'record.identity': (p) => `种子 ${p.seed}，摘要 ${p.digest}，${grouped(p.events)} 个事件`,
  'record.place': () => '位置',
  'record.rule': () => '性质',
  'record.violatedAt': (p) => `“${p.property}”在 ${p.at} 被违反${p.isExpected ? '，正如本故事所预期' : ''}`,
  'record.guard': () => '被违反的规则没有自己的名称，只是归在这个名称下报告',
  'record.otherCause': (p) =>
    p.bugs.length === 0 ? '即使修复之后，它仍被违反' : `它的原因与危害的不同：${p.bugs.join('、')}`,
  'record.alsoViolated': (p) => `其他被违反的性质：${p.names}`,
  'record.sameCause': (p) =>
    `${p.isOfSearch ? '其他运行' : '该运行还'}因上述原因违反了：${p.names}；--detail 会给出它们的报告。`,
  'record.causeAbove': (p) => `原因与上面的 ${p.name} 相同。`,
  'record.harm': () => '危害',
  'record.harmless': (p) =>
    p.sought === null
      ? '未知：这个故事在客户端受到危害之前就结束了，但同样的违反在其他运行中可能造成危害'
      : `这个故事没有出现${p.sought === 'outage' ? '故障结束后仍持续的无领导者状态' : harmWords(p.sought)}，但同样的违反在其他运行中可能造成它`,
  'record.notReached': (p) => `搜索尝试了这次运行的 ${grouped(p.continuations)} 种后续`,
  'record.outage': (p) => `无法写入：${p.text}`,
  'record.why': () => '为何',
  'record.cause': () => '原因',
  'record.at': (p) => `${p.at}：${p.text}`,
  'record.bug': (p) => `缺陷 ${p.text}`,
  'record.bugActs': (p) => `缺陷在 ${p.at} 起作用：${p.text}`,
  'record.faults': () => '故障',
  'record.faultsOfStory': (p) =>
    `故事中有 ${p.faults} 个：${p.named.join('；')}${p.faults > p.named.length ? `；另有 ${p.faults - p.named.length} 个` : ''}`,
  'record.heals': () => '自愈',
  'record.remedy': () => '对策',
  'record.price': (p) => `代价：${p.text}`,
  'record.repair': (p) => `修复：${p.text}`,
  'record.try': () => '尝试',
  'record.findHarm': () => '寻找危害',
  'record.withPrice': (p) =>
    `${p.text}。${p.price.map((one, at) => `${at === 0 ? '代价：' : ''}${one}。`).join('')}`,
  'record.inRounds': (p) =>
    `每一轮只增加或移除一台服务器，所有服务器都用该列表重启${p.isLeaderLast ? '（领导者最后）' : ''}之后再开始下一轮`,
  'record.needs': () => '需要',
  'record.shrink': () => '缩短',
  'record.servers': () => '服务器',
  'record.repeat': () => '再现',
  'record.shortest': () => '最短',
  'record.replay': () => '重放',
  'record.view': () => '查看',
  'record.real': () => '实测',
  'record.approximate': () => '存疑',
  'record.explain': () => '解释',
  'record.output': () => '输出',
  'record.link': () => '链接',
  'record.linkTooLong': (p) => `无：会有 ${grouped(p.characters)} 个字符`,
};
