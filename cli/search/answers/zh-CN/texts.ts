import { duration, grouped, list } from '../../../../scenarios/text/format.ts';
import { whatOf } from '../../../../search/text/zh-CN/answer.ts';
import type { Window } from '../../../../search/fewest/windows.ts';
import { whatOf as verbAndServers } from '../../../../search/added/answer.ts';
import type { Change, Result } from '../../../../search/answers/otherSearches.ts';
import type { Timing } from '../../../../search/fewest/timing.ts';
import type { About, english } from '../texts.ts';
import type { Aftermath } from '../../../../search/fewest/aftermath.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';

function resultText({ found, runs, maxFaults, faults, bugs }: Result): string {
  if (found === null) return '耗时太长，没有尝试';
  if (!found)
    return `${grouped(runs)} 次运行中未发现这种危害${maxFaults === null ? '' : `（最多 ${maxFaults} 个故障）`}`;
  return `${faults === null ? '' : `至多 ${faults} 个故障`}仍会造成这种危害${bugs.length === 0 ? '' : `（${bugs.join('、')}）`}`;
}

const EVENTS: Readonly<Record<string, string>> = {
  appended: '写入日志',
  logSynced: '落盘',
  committed: '提交',
  configurationActivated: '生效',
  epochEstablished: '选定',
  ackEpochSent: '得到承诺',
  newLeaderAckSent: '的 NEWLEADER 得到 ACK ',
  leaderEstablished: '开始',
  learnerReady: '的同步结束',
};

function timingText({ when, isOfReconfig, atUs }: Timing, withinUs: number): string {
  const byTime = `在 ${duration(atUs)}；${atUs < withinUs ? '' : '提前或'}推迟 ${duration(withinUs)} 就没有这种危害`;
  if (when === null) return byTime;
  const { event: kind, by, nth = 1, zxid, version, epoch } = when;
  const noun = zxid ? `事务 ${zxid} ` : version ? `配置 ${version} ` : epoch && `纪元 ${epoch} `;
  if (!noun || nth !== 1 || EVENTS[kind] === undefined) return byTime;
  return `在${by === undefined ? '' : `服务器 ${by} 上`}${isOfReconfig ? '重配置' : noun}${EVENTS[kind]}前后 ${duration(withinUs)} 内`;
}

const changeText = ({ kind, value }: Change): string =>
  ({
    release: `改用 ZooKeeper ${value}`,
    upgradeTo: `改为升级到 ZooKeeper ${value}`,
    upgradeFrom: `改为从 ZooKeeper ${value} 开始升级`,
    setting: `设置 ${value}`,
    inRounds: `每一轮只增减一台服务器（修改所有文件，再逐台重启），间隔 ${value}`,
    leaderLast: `每一轮只增减一台服务器（修改所有文件，再逐台重启，领导者最后），间隔 ${value}`,
    oneByOne: `每一步只涉及一台服务器、间隔 ${value}`,
    slower: `在步骤之间留出 ${value}`,
  })[kind];

const originOf = ({ ownSteps: [first, last] }: Window) =>
  first?.number === last?.number ? first : undefined;

function windowText(window: Window): string {
  const { event, fromUs, toUs, ownSteps } = window;
  const span = (from: string, to: string) => (fromUs === toUs ? `恰好在${to}` : `从${from} 到${to}`);
  const waits = [fromUs, toUs].map((us, at) => duration(us - (ownSteps[at]?.atUs ?? 0)));
  const [from = '', to] = ownSteps.map((one, at) => `你的第 ${one.number} 步（${one.verb}）后 ${waits[at]}`);
  const times = span(` ${duration(fromUs)}`, ` ${duration(toUs)}`);
  const latest = event === null ? '' : `，最晚在“${event.text}”之后 ${duration(toUs - event.atUs)}`;
  if (to === undefined) return times + latest;
  return originOf(window) ? span(from, ` ${waits[1]}`) : `${span(from, to)}，即${times}`;
}

const gapTexts = (window: Window): readonly string[] =>
  window.gaps.map(({ fromUs, toUs }) =>
    [...new Set([fromUs, toUs])].map((us) => duration(us - (originOf(window)?.atUs ?? 0))).join(' 到 '),
  );

function stateText({ leaders, lost, hasDifferentData, absent }: Aftermath): string {
  return [
    leaders.length === 0
      ? '没有领导者能提交写入'
      : `${list(leaders, 'zh-CN')} ${leaders.length === 1 ? '是唯一的' : '仍然都是'}领导者`,
    ...(lost
      ? [`${list(lost.servers, 'zh-CN')} 缺少对 ${lost.path} 的写入`]
      : hasDifferentData
        ? ['各服务器的数据不同']
        : []),
    ...(absent.length > 0 ? [`未提供服务：${list(absent, 'zh-CN')}`] : []),
  ].join('；');
}

const priceText = ({ instead, value }: About<'precaution'>['tried'][number]): string =>
  `${instead.length === 0 ? '' : `。上述故障会转而造成另一种危害：${instead.join('、')}`}${value.startsWith('db.auto') ? '。此时空的服务器没有投票权，集群可能一直没有领导者' : ''}`;

const healedText = ({ absent, settledUs }: Aftermath): string =>
  `${absent.length > 0 ? '部分会' : '在这个故事中会'}${settledUs === null ? '' : '，前提是所有服务器都在运行且能互通'}`;

export const chinese: Translation<typeof english> = {
  'answers.replaying': () => '正在用其他时间重放故事；按 Ctrl-C 会保留已输出的内容',
  'answers.searching': (p) =>
    `正在搜索修改后的故事：${p.done}/${p.runs} 次运行；按 Ctrl-C 会保留已输出的内容`,
  'answers.label': ({ about }) =>
    ({ healing: '自愈', procedure: '归因', beyond: '此外', precaution: '预防' })[about] ?? '故障',
  'answers.row': (p) => `${p.label}：${p.text}`,
  'answers.faults': (p) =>
    `${p.count === 0 ? '除故事自身的步骤外不需要故障' : `目前找到的最少数量是 ${p.count} 个`}${
      p.seeds !== null
        ? `。设置“until: ${duration(p.untilUs)}”后，种子 1 到 ${p.seeds.of} 中有 ${p.seeds.harmed} 个造成这种危害。${p.count === 0 ? '' : '其他故障不变时，各故障至少在以下时间会造成这种危害：'}`
        : p.isExact
          ? `。没有尝试其他时间和种子${p.budgetRanOut ? '：故事的事件太多' : ''}。`
          : p.count === 0
            ? ''
            : '；时机是否重要未知'
    }`,
  'answers.timing': (p) =>
    `${whatOf(verbAndServers(p.step))}：${p.withinUs === 'any' ? '时机影响不大' : p.withinUs === 'unknown' ? '时机是否重要未知' : timingText(p, p.withinUs)}`,
  'answers.window': ({ number, window: p }) =>
    `(${number}) ${whatOf(verbAndServers(p.step))}：${windowText(p)}${p.isEndless ? '（故事更长时还可以更晚）' : ''}${p.gaps.length === 0 ? '' : `，但 ${gapTexts(p).join('、')} 等除外`}${p.otherUs === null ? '' : `，以及运行到 ${duration(p.otherUs)} 等其他时间`}${p.isOpen ? '；其他运行的事件太多，窗口可能更宽' : ''}${p.mayWait ? '；如果其他故障随之顺延，也可以晚几分钟' : ''}`,
  'answers.healing': ({ after, isSplit, needsLaterSteps, isExact }) =>
    after === null
      ? '未知：运行的事件太多'
      : `${needsLaterSteps ? '要靠你后面的步骤' : after.heals ? healedText(after) : '不会'}：${isExact && after.settledUs !== null ? `在 ${duration(after.settledUs)} 对所有服务器执行“settle”后，` : ''}${duration(after.atUs)} 时，${stateText(after)}${isSplit && after.heals ? '。如果两个领导者都接受了写入，有些写入可能丢失，数据也可能一直不同' : ''}`,
  'answers.procedure': (p) => {
    const { isNone, foundWithout, search } = p;
    if (isNone) return '不是操作流程：文件中没有操作流程';
    if (foundWithout === null && p.isOfItsVoters) return '你的操作流程：去掉它后，同样的故障不会造成这种危害';
    if (foundWithout === null)
      return p.withoutIt === 'gone'
        ? `这个故事离不开你的操作流程，其他故事则未必${p.isExact ? '' : '：--detail 会搜索这样的故事'}`
        : '未知：运行的事件太多';
    if (search === null)
      return foundWithout
        ? '不是你的操作流程：没有它，同样的故障也会造成这种危害'
        : '你的操作流程：不添加任何故障，它就会造成这种危害';
    return `${search.found ? '不只是你的操作流程：' : '很可能是你的操作流程：'}去掉它后，${search.found ? '另一个故事中' : ''}${resultText(search)}`;
  },
  'answers.beyond': (p) =>
    `修复 ${list(p.fixed, 'zh-CN')} 后：${resultText(p.search)}${p.search.needsProcedure ? '；这些故障离不开该流程' : ''}`,
  'answers.precaution': ({ change, tried, isExact }) => {
    const p = change && tried.at(-1);
    if (!isExact) {
      if (p) return `${changeText(p)}：这个故事不再造成这种危害${priceText(p)}。没有尝试其他故障。`;
      return tried[0] ? `${changeText(tried[0])}：未知，修改后这个故事无法运行到结束。` : '未找到';
    }
    const partly = tried.find(({ helpsWithoutFaults }) => helpsWithoutFaults);
    if (!p && partly)
      return `${changeText(partly)}：只执行你的步骤时未发现这种危害（种子 1 到 10）；加入故障后，${resultText(partly.search)}`;
    return p
      ? `${changeText(p)}：${resultText(p.search)}${priceText(p)}`
      : `未找到${tried.map((one) => `；${changeText(one)}：${resultText(one.search)}`).join('')}`;
  },
};
